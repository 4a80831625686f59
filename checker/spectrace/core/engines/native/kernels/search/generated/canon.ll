; made from 9eb8ed28976cef03397040b7f3ab40009c9517040cacba4e41864343dc0d04e3
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %1, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %7, 1
  br i1 %8, label %74, label %9
9:
  %10 = add i64 %1, 72
  %11 = inttoptr i64 %10 to ptr
  %12 = add i64 %3, -8
  %13 = add i64 %3, -16
  br label %76
14:
  %15 = phi i64 [ %77, %49 ], [ %72, %70 ]
  %16 = icmp eq i64 %79, %7
  br i1 %16, label %74, label %76
17:
  %18 = add i64 %12, %100
  %19 = inttoptr i64 %18 to ptr
  %20 = load i64, ptr %19, align 8
  %21 = shl i64 %20, 3
  %22 = add i64 %21, %2
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp ugt i64 %24, %107
  br i1 %25, label %26, label %46
26:
  %27 = phi i64 [ %28, %37 ], [ %97, %17 ]
  %28 = add nsw i64 %27, -1
  %29 = shl i64 %28, 3
  %30 = add i64 %29, %3
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = shl i64 %27, 3
  %34 = add i64 %33, %3
  %35 = inttoptr i64 %34 to ptr
  store i64 %32, ptr %35, align 8
  %36 = icmp sgt i64 %28, %84
  br i1 %36, label %37, label %46
37:
  %38 = add i64 %13, %33
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = shl i64 %40, 3
  %42 = add i64 %41, %2
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp ugt i64 %44, %107
  br i1 %45, label %26, label %46
46:
  %47 = phi ptr [ %102, %95 ], [ %102, %17 ], [ %94, %26 ], [ %31, %37 ]
  store i64 %103, ptr %47, align 8
  %48 = icmp sgt i64 %96, 1
  br i1 %48, label %95, label %49
49:
  %50 = sub i64 %87, %84
  %51 = icmp slt i64 %50, 1
  br i1 %51, label %14, label %109
52:
  %53 = shl i64 %112, 3
  %54 = add i64 %53, %3
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %2
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = add i64 %12, %53
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = shl i64 %63, 3
  %65 = add i64 %64, %2
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = icmp ne i64 %60, %67
  %69 = zext i1 %68 to i64
  br label %70
70:
  %71 = phi i64 [ 1, %109 ], [ %69, %52 ]
  %72 = add nsw i64 %71, %110
  %73 = icmp samesign ugt i64 %111, 1
  br i1 %73, label %109, label %14
74:
  %75 = phi i64 [ 0, %4 ], [ %15, %14 ]
  store i64 %75, ptr %0, align 8
  ret void
76:
  %77 = phi i64 [ 0, %9 ], [ %15, %14 ]
  %78 = phi i64 [ 0, %9 ], [ %79, %14 ]
  %79 = add nuw nsw i64 %78, 1
  %80 = shl i64 %78, 3
  %81 = load i64, ptr %11, align 8
  %82 = add i64 %81, %80
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = add i64 %82, 8
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = add nsw i64 %84, 1
  %89 = sub i64 %87, %88
  %90 = icmp slt i64 %89, 1
  br i1 %90, label %49, label %91
91:
  %92 = shl i64 %84, 3
  %93 = add i64 %92, %3
  %94 = inttoptr i64 %93 to ptr
  br label %95
95:
  %96 = phi i64 [ %98, %46 ], [ %89, %91 ]
  %97 = phi i64 [ %99, %46 ], [ %88, %91 ]
  %98 = add nsw i64 %96, -1
  %99 = add i64 %97, 1
  %100 = shl i64 %97, 3
  %101 = add i64 %100, %3
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = shl i64 %103, 3
  %105 = add i64 %104, %2
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = icmp sgt i64 %97, %84
  br i1 %108, label %17, label %46
109:
  %110 = phi i64 [ %72, %70 ], [ %77, %49 ]
  %111 = phi i64 [ %113, %70 ], [ %50, %49 ]
  %112 = phi i64 [ %114, %70 ], [ %84, %49 ]
  %113 = add nsw i64 %111, -1
  %114 = add i64 %112, 1
  %115 = icmp eq i64 %112, %84
  br i1 %115, label %70, label %52
}
define internal fastcc void @1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4) nounwind {
  %6 = alloca i64, align 8
  %7 = alloca i64, align 8
  %8 = inttoptr i64 %1 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 104
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %1, 120
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %1, 144
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = add i64 %1, 16
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = mul i64 %21, %3
  %23 = add i64 %1, 8
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp slt i64 %25, 1
  br i1 %26, label %27, label %30
27:
  %28 = add i64 %1, 88
  %29 = inttoptr i64 %28 to ptr
  br label %66
30:
  %31 = add i64 %1, 72
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %1, 88
  %34 = inttoptr i64 %33 to ptr
  br label %37
35:
  %36 = icmp eq i64 %39, %25
  br i1 %36, label %66, label %37
37:
  %38 = phi i64 [ 0, %30 ], [ %39, %35 ]
  %39 = add nuw nsw i64 %38, 1
  %40 = shl i64 %38, 3
  %41 = load i64, ptr %32, align 8
  %42 = add i64 %41, %40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add i64 %42, 8
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = sub i64 %47, %44
  %49 = icmp slt i64 %48, 1
  br i1 %49, label %35, label %50
50:
  %51 = phi i64 [ %53, %50 ], [ %48, %37 ]
  %52 = phi i64 [ %54, %50 ], [ %44, %37 ]
  %53 = add nsw i64 %51, -1
  %54 = add i64 %52, 1
  %55 = load i64, ptr %34, align 8
  %56 = add i64 %52, %22
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %18
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = sub nsw i64 %52, %44
  %62 = shl i64 %60, 3
  %63 = add i64 %62, %55
  %64 = inttoptr i64 %63 to ptr
  store i64 %61, ptr %64, align 8
  %65 = icmp samesign ugt i64 %51, 1
  br i1 %65, label %50, label %35
66:
  %67 = phi ptr [ %29, %27 ], [ %34, %35 ]
  %68 = add i64 %1, 32
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = load i64, ptr %67, align 8
  %72 = inttoptr i64 %70 to ptr
  %73 = tail call i64 %72(i64 %2, i64 %71, i64 %12)
  %74 = icmp eq i64 %4, 0
  br i1 %74, label %75, label %143
75:
  %76 = load i64, ptr %20, align 8
  %77 = load i64, ptr %8, align 8
  %78 = load i64, ptr %67, align 8
  %79 = add i64 %1, 128
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = icmp slt i64 %76, 1
  br i1 %82, label %93, label %83
83:
  %84 = phi i64 [ %85, %83 ], [ 0, %75 ]
  %85 = add nuw nsw i64 %84, 1
  %86 = shl i64 %84, 3
  %87 = add i64 %86, %78
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %86, %81
  %91 = inttoptr i64 %90 to ptr
  store i64 %89, ptr %91, align 8
  %92 = icmp eq i64 %76, %85
  br i1 %92, label %93, label %83
93:
  %94 = load i64, ptr %11, align 8
  %95 = load i64, ptr %14, align 8
  %96 = icmp slt i64 %77, 1
  br i1 %96, label %107, label %97
97:
  %98 = phi i64 [ %99, %97 ], [ 0, %93 ]
  %99 = add nuw nsw i64 %98, 1
  %100 = shl i64 %98, 3
  %101 = add i64 %100, %94
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = add i64 %100, %95
  %105 = inttoptr i64 %104 to ptr
  store i64 %103, ptr %105, align 8
  %106 = icmp eq i64 %77, %99
  br i1 %106, label %107, label %97
107:
  %108 = load i64, ptr %20, align 8
  %109 = load i64, ptr %8, align 8
  %110 = load i64, ptr %67, align 8
  %111 = load i64, ptr %80, align 8
  %112 = shl i64 %108, 3
  %113 = add nsw i64 %111, %112
  %114 = icmp slt i64 %108, 1
  br i1 %114, label %125, label %115
115:
  %116 = phi i64 [ %117, %115 ], [ 0, %107 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 3
  %119 = add i64 %118, %110
  %120 = inttoptr i64 %119 to ptr
  %121 = load i64, ptr %120, align 8
  %122 = add i64 %113, %118
  %123 = inttoptr i64 %122 to ptr
  store i64 %121, ptr %123, align 8
  %124 = icmp eq i64 %108, %117
  br i1 %124, label %125, label %115
125:
  %126 = load i64, ptr %11, align 8
  %127 = load i64, ptr %14, align 8
  %128 = shl i64 %109, 3
  %129 = add nsw i64 %127, %128
  %130 = icmp slt i64 %109, 1
  br i1 %130, label %141, label %131
131:
  %132 = phi i64 [ %133, %131 ], [ 0, %125 ]
  %133 = add nuw nsw i64 %132, 1
  %134 = shl i64 %132, 3
  %135 = add i64 %134, %126
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = add i64 %129, %134
  %139 = inttoptr i64 %138 to ptr
  store i64 %137, ptr %139, align 8
  %140 = icmp eq i64 %109, %133
  br i1 %140, label %141, label %131
141:
  %142 = add nsw i64 %3, -1
  br label %216
143:
  %144 = tail call i64 @llvm.smax.i64(i64 %9, i64 0)
  br label %145
145:
  %146 = phi i64 [ 0, %143 ], [ %149, %148 ]
  %147 = icmp eq i64 %146, %144
  br i1 %147, label %158, label %148
148:
  %149 = add nuw i64 %146, 1
  %150 = shl i64 %146, 3
  %151 = add i64 %150, %12
  %152 = inttoptr i64 %151 to ptr
  %153 = load i64, ptr %152, align 8
  %154 = add i64 %150, %15
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = icmp eq i64 %153, %156
  br i1 %157, label %145, label %160
158:
  store i64 0, ptr %6, align 8
  call fastcc void @4(ptr %6, i64 %1, i64 %3, i64 0)
  %159 = load i64, ptr %6, align 8
  br label %216
160:
  %161 = shl nsw i64 %9, 3
  %162 = add nsw i64 %15, %161
  br label %163
163:
  %164 = phi i64 [ 0, %160 ], [ %167, %166 ]
  %165 = icmp eq i64 %164, %144
  br i1 %165, label %176, label %166
166:
  %167 = add nuw i64 %164, 1
  %168 = shl i64 %164, 3
  %169 = add i64 %168, %12
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = add i64 %162, %168
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = icmp eq i64 %171, %174
  br i1 %175, label %163, label %178
176:
  store i64 0, ptr %7, align 8
  call fastcc void @4(ptr %7, i64 %1, i64 %3, i64 1)
  %177 = load i64, ptr %7, align 8
  br label %216
178:
  %179 = icmp ult i64 %171, %174
  br i1 %179, label %180, label %218
180:
  %181 = load i64, ptr %20, align 8
  %182 = load i64, ptr %8, align 8
  %183 = load i64, ptr %67, align 8
  %184 = add i64 %1, 128
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = shl nsw i64 %181, 3
  %188 = add nsw i64 %186, %187
  %189 = icmp slt i64 %181, 1
  br i1 %189, label %200, label %190
190:
  %191 = phi i64 [ %192, %190 ], [ 0, %180 ]
  %192 = add nuw nsw i64 %191, 1
  %193 = shl i64 %191, 3
  %194 = add i64 %193, %183
  %195 = inttoptr i64 %194 to ptr
  %196 = load i64, ptr %195, align 8
  %197 = add i64 %188, %193
  %198 = inttoptr i64 %197 to ptr
  store i64 %196, ptr %198, align 8
  %199 = icmp eq i64 %181, %192
  br i1 %199, label %200, label %190
200:
  %201 = load i64, ptr %11, align 8
  %202 = load i64, ptr %14, align 8
  %203 = shl nsw i64 %182, 3
  %204 = add nsw i64 %202, %203
  %205 = icmp slt i64 %182, 1
  br i1 %205, label %218, label %206
206:
  %207 = phi i64 [ %208, %206 ], [ 0, %200 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = add i64 %209, %201
  %211 = inttoptr i64 %210 to ptr
  %212 = load i64, ptr %211, align 8
  %213 = add i64 %204, %209
  %214 = inttoptr i64 %213 to ptr
  store i64 %212, ptr %214, align 8
  %215 = icmp eq i64 %182, %208
  br i1 %215, label %218, label %206
216:
  %217 = phi i64 [ %177, %176 ], [ %159, %158 ], [ %142, %141 ], [ %219, %218 ]
  store i64 %217, ptr %0, align 8
  ret void
218:
  %219 = add nsw i64 %3, -1
  br label %216
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %1, 16
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %1, 144
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = shl i64 %2, 3
  %11 = mul i64 %10, %6
  %12 = add nsw i64 %11, %9
  %13 = add i64 %1, 112
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %1, 8
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = icmp slt i64 %18, 1
  br i1 %19, label %99, label %20
20:
  %21 = add nsw i64 %6, 1
  %22 = add i64 %1, 72
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %1, 136
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %1, 168
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %1, 184
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %1, 176
  %31 = inttoptr i64 %30 to ptr
  br label %101
32:
  %33 = phi i64 [ %91, %90 ], [ %102, %114 ]
  %34 = phi i64 [ %117, %90 ], [ %109, %114 ]
  %35 = load i64, ptr %5, align 8
  %36 = load i64, ptr %25, align 8
  %37 = shl nsw i64 %35, 3
  %38 = mul nsw i64 %37, %2
  %39 = add nsw i64 %38, %36
  %40 = load i64, ptr %8, align 8
  %41 = add nsw i64 %40, %38
  %42 = shl i64 %34, 3
  %43 = add i64 %41, %42
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = shl i64 %45, 3
  %47 = add i64 %46, %39
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = add nsw i64 %34, 1
  %51 = icmp slt i64 %50, %112
  br i1 %51, label %52, label %116
52:
  %53 = shl i64 %50, 3
  %54 = add i64 %41, %53
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = shl i64 %56, 3
  %58 = add i64 %57, %39
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = icmp eq i64 %60, %49
  br i1 %61, label %62, label %116
62:
  %63 = phi i64 [ %66, %65 ], [ %50, %52 ]
  %64 = icmp eq i64 %63, %115
  br i1 %64, label %116, label %65
65:
  %66 = add nsw i64 %63, 1
  %67 = shl i64 %66, 3
  %68 = add i64 %67, %41
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = shl i64 %70, 3
  %72 = add i64 %71, %39
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = icmp eq i64 %74, %49
  br i1 %75, label %62, label %116
76:
  br i1 %143, label %90, label %77
77:
  %78 = sub nsw i64 %117, %34
  %79 = icmp slt i64 %78, %33
  br i1 %79, label %80, label %90
80:
  %81 = load i64, ptr %27, align 8
  %82 = add i64 %81, %10
  %83 = inttoptr i64 %82 to ptr
  store i64 %34, ptr %83, align 8
  %84 = load i64, ptr %29, align 8
  %85 = add i64 %84, %10
  %86 = inttoptr i64 %85 to ptr
  store i64 %34, ptr %86, align 8
  %87 = load i64, ptr %31, align 8
  %88 = add i64 %87, %10
  %89 = inttoptr i64 %88 to ptr
  store i64 %117, ptr %89, align 8
  br label %90
90:
  %91 = phi i64 [ %33, %76 ], [ %78, %80 ], [ %33, %77 ], [ %33, %116 ]
  %92 = icmp slt i64 %117, %112
  br i1 %92, label %32, label %93
93:
  %94 = phi i64 [ %102, %101 ], [ %91, %90 ]
  %95 = icmp eq i64 %104, %18
  br i1 %95, label %96, label %101
96:
  %97 = icmp sle i64 %94, %6
  %98 = zext i1 %97 to i8
  br label %99
99:
  %100 = phi i8 [ 0, %3 ], [ %98, %96 ]
  store i8 %100, ptr %0, align 1
  ret void
101:
  %102 = phi i64 [ %21, %20 ], [ %94, %93 ]
  %103 = phi i64 [ 0, %20 ], [ %104, %93 ]
  %104 = add nuw nsw i64 %103, 1
  %105 = shl i64 %103, 3
  %106 = load i64, ptr %23, align 8
  %107 = add i64 %106, %105
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = add i64 %107, 8
  %111 = inttoptr i64 %110 to ptr
  %112 = load i64, ptr %111, align 8
  %113 = icmp slt i64 %109, %112
  br i1 %113, label %114, label %93
114:
  %115 = add nsw i64 %112, -1
  br label %32
116:
  %117 = phi i64 [ %50, %52 ], [ %50, %32 ], [ %112, %62 ], [ %66, %65 ]
  %118 = sub i64 %117, %50
  %119 = icmp slt i64 %118, 1
  br i1 %119, label %90, label %120
120:
  %121 = add i64 %42, %12
  %122 = inttoptr i64 %121 to ptr
  %123 = load i64, ptr %122, align 8
  %124 = shl i64 %123, 3
  %125 = add i64 %124, %15
  %126 = inttoptr i64 %125 to ptr
  %127 = load i64, ptr %126, align 8
  br label %128
128:
  %129 = phi i1 [ true, %120 ], [ %143, %128 ]
  %130 = phi i64 [ %118, %120 ], [ %132, %128 ]
  %131 = phi i64 [ %50, %120 ], [ %133, %128 ]
  %132 = add nsw i64 %130, -1
  %133 = add i64 %131, 1
  %134 = shl i64 %131, 3
  %135 = add i64 %134, %12
  %136 = inttoptr i64 %135 to ptr
  %137 = load i64, ptr %136, align 8
  %138 = shl i64 %137, 3
  %139 = add i64 %138, %15
  %140 = inttoptr i64 %139 to ptr
  %141 = load i64, ptr %140, align 8
  %142 = icmp eq i64 %141, %127
  %143 = and i1 %129, %142
  %144 = icmp samesign ugt i64 %130, 1
  br i1 %144, label %128, label %76
}
define internal fastcc void @3(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %1, 16
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = add i64 %1, 144
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %7, 3
  %12 = mul nsw i64 %11, %2
  %13 = add nsw i64 %12, %10
  %14 = add i64 %1, 152
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add nsw i64 %16, %12
  %18 = shl i64 %3, 3
  %19 = add i64 %13, %18
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = shl i64 %21, 3
  %23 = add i64 %22, %17
  %24 = inttoptr i64 %23 to ptr
  %25 = load i64, ptr %24, align 8
  %26 = icmp eq i64 %25, %21
  br i1 %26, label %88, label %27
27:
  %28 = phi i64 [ %32, %27 ], [ %21, %4 ]
  %29 = shl i64 %28, 3
  %30 = add i64 %29, %17
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = shl i64 %32, 3
  %34 = add i64 %33, %17
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = icmp eq i64 %36, %32
  br i1 %37, label %88, label %27
38:
  %39 = shl i64 %96, 3
  %40 = add i64 %39, %13
  %41 = inttoptr i64 %40 to ptr
  %42 = load i64, ptr %41, align 8
  %43 = shl i64 %42, 3
  %44 = add i64 %43, %17
  %45 = inttoptr i64 %44 to ptr
  %46 = load i64, ptr %45, align 8
  %47 = icmp eq i64 %46, %42
  br i1 %47, label %98, label %48
48:
  %49 = phi i64 [ %53, %48 ], [ %42, %38 ]
  %50 = shl i64 %49, 3
  %51 = add i64 %50, %17
  %52 = inttoptr i64 %51 to ptr
  %53 = load i64, ptr %52, align 8
  %54 = shl i64 %53, 3
  %55 = add i64 %54, %17
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = icmp eq i64 %57, %53
  br i1 %58, label %98, label %48
59:
  %60 = phi i64 [ %61, %104 ], [ %96, %101 ]
  %61 = add nsw i64 %60, 1
  %62 = icmp slt i64 %61, %3
  br i1 %62, label %63, label %84
63:
  %64 = shl i64 %61, 3
  %65 = add i64 %64, %13
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = shl i64 %67, 3
  %69 = add i64 %68, %17
  %70 = inttoptr i64 %69 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = icmp eq i64 %71, %67
  br i1 %72, label %104, label %73
73:
  %74 = phi i64 [ %78, %73 ], [ %67, %63 ]
  %75 = shl i64 %74, 3
  %76 = add i64 %75, %17
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = shl i64 %78, 3
  %80 = add i64 %79, %17
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = icmp eq i64 %82, %78
  br i1 %83, label %104, label %73
84:
  %85 = phi i64 [ %96, %98 ], [ %96, %88 ], [ %61, %104 ], [ %103, %59 ]
  %86 = icmp slt i64 %85, %3
  %87 = zext i1 %86 to i8
  store i8 %87, ptr %0, align 1
  ret void
88:
  %89 = phi i64 [ %21, %4 ], [ %32, %27 ]
  %90 = add i64 %1, 168
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl i64 %2, 3
  %94 = add i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = icmp slt i64 %96, %3
  br i1 %97, label %38, label %84
98:
  %99 = phi i64 [ %42, %38 ], [ %53, %48 ]
  %100 = icmp eq i64 %99, %89
  br i1 %100, label %84, label %101
101:
  %102 = add nsw i64 %96, 1
  %103 = tail call i64 @llvm.smax.i64(i64 %3, i64 %102)
  br label %59
104:
  %105 = phi i64 [ %67, %63 ], [ %78, %73 ]
  %106 = icmp eq i64 %105, %89
  br i1 %106, label %84, label %59
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i8, align 1
  %6 = add i64 %1, 16
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %1, 88
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %1, 96
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %1, 128
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = shl nsw i64 %8, 3
  %19 = mul nuw nsw i64 %18, %3
  %20 = add nsw i64 %17, %19
  %21 = add i64 %1, 8
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = icmp slt i64 %23, 1
  br i1 %24, label %30, label %25
25:
  %26 = add i64 %1, 72
  %27 = inttoptr i64 %26 to ptr
  br label %81
28:
  %29 = icmp eq i64 %83, %23
  br i1 %29, label %30, label %81
30:
  %31 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  %32 = add i64 %1, 152
  %33 = inttoptr i64 %32 to ptr
  %34 = icmp slt i64 %8, 1
  %35 = add i64 %1, 184
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %1, 160
  %38 = inttoptr i64 %37 to ptr
  br label %39
39:
  %40 = phi i64 [ 0, %30 ], [ %43, %69 ]
  %41 = icmp eq i64 %40, %31
  br i1 %41, label %79, label %42
42:
  %43 = add nuw i64 %40, 1
  %44 = load i64, ptr %33, align 8
  %45 = mul nsw i64 %40, %18
  %46 = add nsw i64 %44, %45
  br i1 %34, label %58, label %124
47:
  %48 = phi i64 [ %52, %47 ], [ %125, %124 ]
  %49 = shl i64 %48, 3
  %50 = add i64 %49, %46
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = shl i64 %52, 3
  %54 = add i64 %53, %46
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = icmp eq i64 %56, %52
  br i1 %57, label %132, label %47
58:
  %59 = load i64, ptr %36, align 8
  %60 = shl i64 %40, 3
  %61 = add i64 %59, %60
  %62 = inttoptr i64 %61 to ptr
  %63 = load i64, ptr %62, align 8
  %64 = add nsw i64 %63, -1
  store i8 0, ptr %5, align 1
  call fastcc void @3(ptr %5, i64 %1, i64 %40, i64 %64)
  %65 = load i8, ptr %5, align 1
  %66 = icmp eq i8 %65, 0
  br i1 %66, label %69, label %67
67:
  %68 = phi i64 [ %80, %79 ], [ %40, %58 ]
  store i64 %68, ptr %0, align 8
  ret void
69:
  %70 = load i64, ptr %38, align 8
  %71 = add i64 %70, %60
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = shl i64 %73, 3
  %75 = add i64 %74, %11
  %76 = inttoptr i64 %75 to ptr
  %77 = load i64, ptr %76, align 8
  %78 = icmp eq i64 %77, %73
  br i1 %78, label %39, label %79
79:
  %80 = add nsw i64 %2, -1
  br label %67
81:
  %82 = phi i64 [ 0, %25 ], [ %83, %28 ]
  %83 = add nuw nsw i64 %82, 1
  %84 = shl i64 %82, 3
  %85 = load i64, ptr %27, align 8
  %86 = add i64 %85, %84
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = add i64 %86, 8
  %90 = inttoptr i64 %89 to ptr
  %91 = load i64, ptr %90, align 8
  %92 = sub i64 %91, %88
  %93 = tail call i64 @llvm.smax.i64(i64 %92, i64 0)
  %94 = icmp slt i64 %92, 1
  br i1 %94, label %28, label %95
95:
  %96 = phi i64 [ %98, %95 ], [ %93, %81 ]
  %97 = phi i64 [ %99, %95 ], [ %88, %81 ]
  %98 = add nsw i64 %96, -1
  %99 = add i64 %97, 1
  %100 = shl i64 %97, 3
  %101 = add i64 %20, %100
  %102 = inttoptr i64 %101 to ptr
  %103 = load i64, ptr %102, align 8
  %104 = add nsw i64 %103, %88
  %105 = shl i64 %104, 3
  %106 = add i64 %105, %14
  %107 = inttoptr i64 %106 to ptr
  store i64 %97, ptr %107, align 8
  %108 = icmp samesign ugt i64 %96, 1
  br i1 %108, label %95, label %109
109:
  %110 = phi i64 [ %112, %109 ], [ %93, %95 ]
  %111 = phi i64 [ %113, %109 ], [ %88, %95 ]
  %112 = add nsw i64 %110, -1
  %113 = add i64 %111, 1
  %114 = shl i64 %111, 3
  %115 = add i64 %114, %11
  %116 = inttoptr i64 %115 to ptr
  %117 = load i64, ptr %116, align 8
  %118 = add nsw i64 %117, %88
  %119 = shl i64 %118, 3
  %120 = add i64 %119, %14
  %121 = inttoptr i64 %120 to ptr
  %122 = load i64, ptr %121, align 8
  store i64 %122, ptr %116, align 8
  %123 = icmp samesign ugt i64 %110, 1
  br i1 %123, label %109, label %28
124:
  %125 = phi i64 [ %126, %153 ], [ 0, %42 ]
  %126 = add nuw nsw i64 %125, 1
  %127 = shl i64 %125, 3
  %128 = add i64 %127, %46
  %129 = inttoptr i64 %128 to ptr
  %130 = load i64, ptr %129, align 8
  %131 = icmp eq i64 %130, %125
  br i1 %131, label %132, label %47
132:
  %133 = phi i64 [ %125, %124 ], [ %52, %47 ]
  %134 = add i64 %127, %11
  %135 = inttoptr i64 %134 to ptr
  %136 = load i64, ptr %135, align 8
  %137 = shl i64 %136, 3
  %138 = add i64 %137, %46
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = icmp eq i64 %140, %136
  br i1 %141, label %153, label %142
142:
  %143 = phi i64 [ %147, %142 ], [ %136, %132 ]
  %144 = shl i64 %143, 3
  %145 = add i64 %144, %46
  %146 = inttoptr i64 %145 to ptr
  %147 = load i64, ptr %146, align 8
  %148 = shl i64 %147, 3
  %149 = add i64 %148, %46
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = icmp eq i64 %151, %147
  br i1 %152, label %153, label %142
153:
  %154 = phi i64 [ %136, %132 ], [ %147, %142 ]
  %155 = tail call i64 @llvm.smax.i64(i64 %133, i64 %154)
  %156 = tail call i64 @llvm.smin.i64(i64 %133, i64 %154)
  %157 = shl i64 %155, 3
  %158 = add i64 %157, %46
  %159 = inttoptr i64 %158 to ptr
  store i64 %156, ptr %159, align 8
  %160 = icmp eq i64 %8, %126
  br i1 %160, label %58, label %124
}
define noundef i64 @canonical(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i8, align 1
  %6 = alloca i8, align 1
  %7 = alloca i64, align 8
  %8 = alloca i8, align 1
  %9 = alloca i64, align 8
  %10 = alloca i8, align 1
  %11 = alloca i64, align 8
  %12 = alloca i64, align 8
  %13 = alloca i64, align 8
  %14 = alloca i64, align 8
  store i64 0, ptr %14, align 8
  %15 = inttoptr i64 %2 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add i64 %2, 104
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %2, 56
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 0
  br i1 %23, label %34, label %24
24:
  %25 = add i64 %2, 192
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %2, 64
  %29 = inttoptr i64 %28 to ptr
  %30 = load i64, ptr %29, align 8
  %31 = inttoptr i64 %22 to ptr
  %32 = tail call i64 %31(i64 %0, i64 %27, i64 %30)
  %33 = load i64, ptr %26, align 8
  br label %34
34:
  %35 = phi i64 [ %33, %24 ], [ %0, %3 ]
  %36 = add i64 %2, 8
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = icmp eq i64 %38, 0
  br i1 %39, label %40, label %52
40:
  %41 = icmp slt i64 %16, 1
  br i1 %41, label %799, label %42
42:
  %43 = phi i64 [ %44, %42 ], [ 0, %40 ]
  %44 = add nuw nsw i64 %43, 1
  %45 = shl i64 %43, 3
  %46 = add i64 %45, %35
  %47 = inttoptr i64 %46 to ptr
  %48 = load i64, ptr %47, align 8
  %49 = add i64 %45, %1
  %50 = inttoptr i64 %49 to ptr
  store i64 %48, ptr %50, align 8
  %51 = icmp eq i64 %16, %44
  br i1 %51, label %799, label %42
52:
  %53 = add i64 %2, 16
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %2, 40
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = icmp eq i64 %58, 0
  br i1 %59, label %75, label %60
60:
  %61 = icmp slt i64 %55, 1
  %62 = add i64 %2, 144
  %63 = inttoptr i64 %62 to ptr
  br i1 %61, label %66, label %689
64:
  %65 = load i64, ptr %57, align 8
  br label %66
66:
  %67 = phi i64 [ %65, %64 ], [ %58, %60 ]
  %68 = add i64 %2, 136
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = inttoptr i64 %67 to ptr
  %72 = tail call i64 %71(i64 %35, i64 %70)
  %73 = load i64, ptr %69, align 8
  %74 = load i64, ptr %63, align 8
  store i64 0, ptr %14, align 8
  call fastcc void @0(ptr %14, i64 %2, i64 %73, i64 %74)
  br label %613
75:
  %76 = add i64 %2, 48
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = icmp eq i64 %78, 0
  %80 = add i64 %2, 136
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  br i1 %79, label %83, label %156
83:
  %84 = tail call i64 @llvm.smax.i64(i64 %38, i64 0)
  %85 = icmp eq i64 %84, 0
  br i1 %85, label %93, label %86
86:
  %87 = add i64 %2, 72
  %88 = inttoptr i64 %87 to ptr
  br label %125
89:
  %90 = icmp eq i64 %38, %127
  br i1 %90, label %91, label %125
91:
  %92 = load i64, ptr %54, align 8
  br label %93
93:
  %94 = phi i64 [ %92, %91 ], [ %55, %83 ]
  %95 = add i64 %2, 80
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = add i64 %2, 24
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = inttoptr i64 %100 to ptr
  %102 = tail call i64 %101(i64 %35, i64 %82, i64 %97)
  %103 = icmp slt i64 %94, 1
  br i1 %103, label %697, label %104
104:
  %105 = phi i64 [ %106, %104 ], [ 0, %93 ]
  %106 = add nuw nsw i64 %105, 1
  %107 = shl i64 %105, 3
  %108 = add i64 %107, %82
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = mul i64 %110, -7046029254386353131
  %112 = add i64 %107, %97
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = add i64 %111, %114
  %116 = lshr i64 %115, 32
  %117 = xor i64 %116, %115
  %118 = mul i64 %117, -2960836687051489901
  %119 = lshr i64 %118, 32
  %120 = xor i64 %119, %118
  %121 = mul i64 %120, -2960836687051489901
  %122 = lshr i64 %121, 32
  %123 = xor i64 %122, %121
  store i64 %123, ptr %109, align 8
  store i64 0, ptr %113, align 8
  %124 = icmp eq i64 %94, %106
  br i1 %124, label %697, label %104
125:
  %126 = phi i64 [ 0, %86 ], [ %127, %89 ]
  %127 = add nuw nsw i64 %126, 1
  %128 = lshr i64 %127, 32
  %129 = xor i64 %128, %127
  %130 = mul i64 %129, -2960836687051489901
  %131 = lshr i64 %130, 32
  %132 = xor i64 %131, %130
  %133 = mul i64 %132, -2960836687051489901
  %134 = lshr i64 %133, 32
  %135 = xor i64 %134, %133
  %136 = load i64, ptr %88, align 8
  %137 = shl i64 %126, 3
  %138 = add i64 %136, %137
  %139 = inttoptr i64 %138 to ptr
  %140 = load i64, ptr %139, align 8
  %141 = shl i64 %127, 3
  %142 = add i64 %141, %136
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = sub i64 %144, %140
  %146 = icmp slt i64 %145, 1
  br i1 %146, label %89, label %147
147:
  %148 = phi i64 [ %150, %147 ], [ %145, %125 ]
  %149 = phi i64 [ %151, %147 ], [ %140, %125 ]
  %150 = add nsw i64 %148, -1
  %151 = add i64 %149, 1
  %152 = shl i64 %149, 3
  %153 = add i64 %152, %82
  %154 = inttoptr i64 %153 to ptr
  store i64 %135, ptr %154, align 8
  %155 = icmp samesign ugt i64 %148, 1
  br i1 %155, label %147, label %89
156:
  %157 = add i64 %2, 88
  %158 = inttoptr i64 %157 to ptr
  %159 = load i64, ptr %158, align 8
  %160 = inttoptr i64 %78 to ptr
  %161 = tail call i64 %160(i64 %35, i64 %82, i64 %159, i64 %19)
  %162 = icmp slt i64 %161, 0
  br i1 %162, label %163, label %662
163:
  %164 = load i64, ptr %54, align 8
  %165 = load i64, ptr %81, align 8
  %166 = add i64 %2, 144
  %167 = inttoptr i64 %166 to ptr
  %168 = load i64, ptr %167, align 8
  %169 = icmp slt i64 %164, 1
  br i1 %169, label %175, label %170
170:
  %171 = phi i64 [ %704, %701 ], [ %168, %163 ]
  %172 = phi ptr [ %703, %701 ], [ %167, %163 ]
  %173 = phi i64 [ %698, %701 ], [ %164, %163 ]
  %174 = phi i64 [ %700, %701 ], [ %165, %163 ]
  br label %228
175:
  %176 = phi i64 [ %168, %163 ], [ %171, %228 ]
  %177 = phi ptr [ %167, %163 ], [ %172, %228 ]
  %178 = phi i64 [ %165, %163 ], [ %174, %228 ]
  store i64 0, ptr %13, align 8
  call fastcc void @0(ptr %13, i64 %2, i64 %178, i64 %176)
  %179 = load i64, ptr %13, align 8
  %180 = load i64, ptr %77, align 8
  %181 = icmp eq i64 %180, 0
  br i1 %181, label %182, label %235
182:
  %183 = load i64, ptr %54, align 8
  %184 = icmp slt i64 %179, %183
  br i1 %184, label %185, label %226
185:
  %186 = add i64 %2, 80
  %187 = inttoptr i64 %186 to ptr
  %188 = add i64 %2, 24
  %189 = inttoptr i64 %188 to ptr
  br label %192
190:
  %191 = load i64, ptr %54, align 8
  br label %192
192:
  %193 = phi i64 [ %191, %190 ], [ %183, %185 ]
  %194 = phi i64 [ %224, %190 ], [ %179, %185 ]
  %195 = load i64, ptr %187, align 8
  %196 = load i64, ptr %189, align 8
  %197 = inttoptr i64 %196 to ptr
  %198 = tail call i64 %197(i64 %35, i64 %178, i64 %195)
  %199 = icmp slt i64 %193, 1
  br i1 %199, label %223, label %200
200:
  %201 = phi i64 [ %202, %200 ], [ 0, %192 ]
  %202 = add nuw nsw i64 %201, 1
  %203 = shl i64 %201, 3
  %204 = add i64 %203, %178
  %205 = inttoptr i64 %204 to ptr
  %206 = load i64, ptr %205, align 8
  %207 = mul i64 %206, -7046029254386353131
  %208 = add i64 %203, %195
  %209 = inttoptr i64 %208 to ptr
  %210 = load i64, ptr %209, align 8
  %211 = add i64 %207, %210
  %212 = lshr i64 %211, 32
  %213 = xor i64 %212, %211
  %214 = mul i64 %213, -2960836687051489901
  %215 = lshr i64 %214, 32
  %216 = xor i64 %215, %214
  %217 = mul i64 %216, -2960836687051489901
  %218 = lshr i64 %217, 32
  %219 = xor i64 %218, %217
  store i64 %219, ptr %205, align 8
  store i64 0, ptr %209, align 8
  %220 = icmp eq i64 %193, %202
  br i1 %220, label %223, label %200
221:
  %222 = icmp slt i64 %224, %183
  br i1 %222, label %190, label %226
223:
  store i64 0, ptr %12, align 8
  call fastcc void @0(ptr %12, i64 %2, i64 %178, i64 %176)
  %224 = load i64, ptr %12, align 8
  %225 = icmp sgt i64 %224, %194
  br i1 %225, label %221, label %226
226:
  %227 = phi i64 [ %179, %182 ], [ %224, %221 ], [ %194, %223 ]
  br label %235
228:
  %229 = phi i64 [ %230, %228 ], [ 0, %170 ]
  %230 = add nuw nsw i64 %229, 1
  %231 = shl i64 %229, 3
  %232 = add i64 %231, %171
  %233 = inttoptr i64 %232 to ptr
  store i64 %229, ptr %233, align 8
  %234 = icmp eq i64 %173, %230
  br i1 %234, label %175, label %228
235:
  %236 = phi i64 [ %227, %226 ], [ %179, %175 ]
  %237 = icmp slt i64 %236, %55
  br i1 %237, label %238, label %613
238:
  store i64 0, ptr %9, align 8
  store i8 0, ptr %10, align 1
  store i64 0, ptr %11, align 8
  %239 = add i64 %2, 112
  %240 = inttoptr i64 %239 to ptr
  %241 = load i64, ptr %240, align 8
  %242 = load i64, ptr %177, align 8
  %243 = load i64, ptr %37, align 8
  %244 = icmp slt i64 %243, 1
  br i1 %244, label %412, label %245
245:
  %246 = add i64 %2, 72
  %247 = inttoptr i64 %246 to ptr
  %248 = add i64 %2, 88
  %249 = inttoptr i64 %248 to ptr
  br label %336
250:
  %251 = icmp eq i64 %338, %243
  br i1 %251, label %252, label %336
252:
  %253 = load i64, ptr %37, align 8
  %254 = icmp slt i64 %253, 1
  br i1 %254, label %412, label %255
255:
  %256 = add i64 %2, 32
  %257 = inttoptr i64 %256 to ptr
  br label %364
258:
  %259 = phi i64 [ %379, %332 ], [ %371, %376 ]
  %260 = load i64, ptr %81, align 8
  %261 = load i64, ptr %177, align 8
  %262 = shl i64 %259, 3
  %263 = add i64 %261, %262
  %264 = inttoptr i64 %263 to ptr
  %265 = load i64, ptr %264, align 8
  %266 = shl i64 %265, 3
  %267 = add i64 %266, %260
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = add nsw i64 %259, 1
  %271 = icmp slt i64 %270, %374
  br i1 %271, label %272, label %378
272:
  %273 = shl i64 %270, 3
  %274 = add i64 %261, %273
  %275 = inttoptr i64 %274 to ptr
  %276 = load i64, ptr %275, align 8
  %277 = shl i64 %276, 3
  %278 = add i64 %277, %260
  %279 = inttoptr i64 %278 to ptr
  %280 = load i64, ptr %279, align 8
  %281 = icmp eq i64 %280, %269
  br i1 %281, label %282, label %378
282:
  %283 = phi i64 [ %286, %285 ], [ %270, %272 ]
  %284 = icmp eq i64 %283, %377
  br i1 %284, label %378, label %285
285:
  %286 = add nsw i64 %283, 1
  %287 = shl i64 %286, 3
  %288 = add i64 %287, %261
  %289 = inttoptr i64 %288 to ptr
  %290 = load i64, ptr %289, align 8
  %291 = shl i64 %290, 3
  %292 = add i64 %291, %260
  %293 = inttoptr i64 %292 to ptr
  %294 = load i64, ptr %293, align 8
  %295 = icmp eq i64 %294, %269
  br i1 %295, label %282, label %378
296:
  %297 = load i64, ptr %249, align 8
  %298 = add i64 %297, %407
  %299 = inttoptr i64 %298 to ptr
  store i64 %397, ptr %299, align 8
  %300 = sub nsw i64 %406, %371
  %301 = add i64 %297, %391
  %302 = inttoptr i64 %301 to ptr
  store i64 %300, ptr %302, align 8
  %303 = load i64, ptr %257, align 8
  %304 = load i64, ptr %18, align 8
  %305 = inttoptr i64 %303 to ptr
  %306 = tail call i64 %305(i64 %35, i64 %297, i64 %304)
  store i64 %300, ptr %299, align 8
  store i64 %397, ptr %302, align 8
  %307 = load i64, ptr %18, align 8
  %308 = load i64, ptr %15, align 8
  %309 = tail call i64 @llvm.smax.i64(i64 %308, i64 0)
  br label %310
310:
  %311 = phi i64 [ 0, %296 ], [ %316, %314 ]
  %312 = phi i64 [ %309, %296 ], [ %315, %314 ]
  %313 = icmp eq i64 %311, %309
  br i1 %313, label %327, label %314
314:
  %315 = add nsw i64 %312, -1
  %316 = add nuw i64 %311, 1
  %317 = shl i64 %311, 3
  %318 = add i64 %317, %35
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  %321 = add i64 %317, %307
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = icmp eq i64 %320, %323
  br i1 %324, label %310, label %325
325:
  %326 = icmp sgt i64 %312, 0
  br i1 %326, label %328, label %327
327:
  store i64 %406, ptr %393, align 8
  br label %330
328:
  %329 = icmp sgt i64 %399, 1
  br i1 %329, label %398, label %330
330:
  %331 = icmp sgt i64 %383, 1
  br i1 %331, label %382, label %332
332:
  %333 = icmp slt i64 %379, %374
  br i1 %333, label %258, label %334
334:
  %335 = icmp eq i64 %366, %253
  br i1 %335, label %412, label %364
336:
  %337 = phi i64 [ 0, %245 ], [ %338, %250 ]
  %338 = add nuw nsw i64 %337, 1
  %339 = shl i64 %337, 3
  %340 = load i64, ptr %247, align 8
  %341 = add i64 %340, %339
  %342 = inttoptr i64 %341 to ptr
  %343 = load i64, ptr %342, align 8
  %344 = add i64 %341, 8
  %345 = inttoptr i64 %344 to ptr
  %346 = load i64, ptr %345, align 8
  %347 = sub i64 %346, %343
  %348 = icmp slt i64 %347, 1
  br i1 %348, label %250, label %349
349:
  %350 = phi i64 [ %352, %349 ], [ %347, %336 ]
  %351 = phi i64 [ %353, %349 ], [ %343, %336 ]
  %352 = add nsw i64 %350, -1
  %353 = add i64 %351, 1
  %354 = load i64, ptr %249, align 8
  %355 = load i64, ptr %247, align 8
  %356 = add i64 %355, %339
  %357 = inttoptr i64 %356 to ptr
  %358 = load i64, ptr %357, align 8
  %359 = sub nsw i64 %351, %358
  %360 = shl i64 %351, 3
  %361 = add i64 %354, %360
  %362 = inttoptr i64 %361 to ptr
  store i64 %359, ptr %362, align 8
  %363 = icmp samesign ugt i64 %350, 1
  br i1 %363, label %349, label %250
364:
  %365 = phi i64 [ 0, %255 ], [ %366, %334 ]
  %366 = add nuw nsw i64 %365, 1
  %367 = shl i64 %365, 3
  %368 = load i64, ptr %247, align 8
  %369 = add i64 %368, %367
  %370 = inttoptr i64 %369 to ptr
  %371 = load i64, ptr %370, align 8
  %372 = add i64 %369, 8
  %373 = inttoptr i64 %372 to ptr
  %374 = load i64, ptr %373, align 8
  %375 = icmp slt i64 %371, %374
  br i1 %375, label %376, label %334
376:
  %377 = add nsw i64 %374, -1
  br label %258
378:
  %379 = phi i64 [ %270, %272 ], [ %270, %258 ], [ %286, %285 ], [ %374, %282 ]
  %380 = sub i64 %379, %259
  %381 = icmp slt i64 %380, 1
  br i1 %381, label %332, label %382
382:
  %383 = phi i64 [ %385, %330 ], [ %380, %378 ]
  %384 = phi i64 [ %386, %330 ], [ %259, %378 ]
  %385 = add nsw i64 %383, -1
  %386 = add i64 %384, 1
  %387 = shl i64 %384, 3
  %388 = add i64 %387, %242
  %389 = inttoptr i64 %388 to ptr
  %390 = load i64, ptr %389, align 8
  %391 = shl i64 %390, 3
  %392 = add i64 %391, %241
  %393 = inttoptr i64 %392 to ptr
  store i64 %390, ptr %393, align 8
  %394 = sub i64 %384, %259
  %395 = icmp eq i64 %394, 0
  br i1 %395, label %330, label %396
396:
  %397 = sub nsw i64 %390, %371
  br label %398
398:
  %399 = phi i64 [ %394, %396 ], [ %401, %328 ]
  %400 = phi i64 [ %259, %396 ], [ %402, %328 ]
  %401 = add nsw i64 %399, -1
  %402 = add i64 %400, 1
  %403 = shl i64 %400, 3
  %404 = add i64 %403, %242
  %405 = inttoptr i64 %404 to ptr
  %406 = load i64, ptr %405, align 8
  %407 = shl i64 %406, 3
  %408 = add i64 %407, %241
  %409 = inttoptr i64 %408 to ptr
  %410 = load i64, ptr %409, align 8
  %411 = icmp eq i64 %410, %406
  br i1 %411, label %296, label %328
412:
  %413 = load i64, ptr %240, align 8
  %414 = add i64 %2, 152
  %415 = inttoptr i64 %414 to ptr
  %416 = load i64, ptr %415, align 8
  %417 = load i64, ptr %54, align 8
  %418 = icmp slt i64 %417, 1
  br i1 %418, label %589, label %579
419:
  call fastcc void @1(ptr %9, i64 %2, i64 %35, i64 0, i64 0)
  br label %603
420:
  %421 = phi i64 [ %577, %575 ], [ 0, %592 ]
  %422 = phi i64 [ %576, %575 ], [ 0, %592 ]
  %423 = load i64, ptr %54, align 8
  %424 = load i64, ptr %594, align 8
  %425 = shl i64 %421, 3
  %426 = add i64 %424, %425
  %427 = inttoptr i64 %426 to ptr
  %428 = load i64, ptr %427, align 8
  %429 = load i64, ptr %596, align 8
  %430 = add i64 %429, %425
  %431 = inttoptr i64 %430 to ptr
  %432 = load i64, ptr %431, align 8
  %433 = icmp slt i64 %428, %432
  br i1 %433, label %434, label %446
434:
  store i8 0, ptr %5, align 1
  call fastcc void @3(ptr %5, i64 %2, i64 %421, i64 %428)
  %435 = load i8, ptr %5, align 1
  %436 = icmp eq i8 %435, 0
  br i1 %436, label %446, label %437
437:
  %438 = add nsw i64 %432, -1
  br label %439
439:
  %440 = phi i64 [ %443, %442 ], [ %428, %437 ]
  %441 = icmp eq i64 %440, %438
  br i1 %441, label %446, label %442
442:
  %443 = add nsw i64 %440, 1
  store i8 0, ptr %6, align 1
  call fastcc void @3(ptr %6, i64 %2, i64 %421, i64 %443)
  %444 = load i8, ptr %6, align 1
  %445 = icmp eq i8 %444, 0
  br i1 %445, label %446, label %439
446:
  %447 = phi i64 [ %428, %434 ], [ %428, %420 ], [ %432, %439 ], [ %443, %442 ]
  %448 = add nsw i64 %447, 1
  store i64 %448, ptr %427, align 8
  %449 = load i64, ptr %596, align 8
  %450 = add i64 %449, %425
  %451 = inttoptr i64 %450 to ptr
  %452 = load i64, ptr %451, align 8
  %453 = icmp slt i64 %447, %452
  br i1 %453, label %454, label %566
454:
  %455 = load i64, ptr %81, align 8
  %456 = shl nsw i64 %423, 3
  %457 = mul nsw i64 %456, %421
  %458 = add nsw i64 %455, %457
  %459 = load i64, ptr %177, align 8
  %460 = add nsw i64 %459, %457
  %461 = add nsw i64 %458, %456
  %462 = icmp slt i64 %423, 1
  br i1 %462, label %463, label %465
463:
  %464 = add nsw i64 %460, %456
  br label %503
465:
  %466 = phi i64 [ %467, %465 ], [ 0, %454 ]
  %467 = add nuw nsw i64 %466, 1
  %468 = shl i64 %466, 3
  %469 = add i64 %468, %458
  %470 = inttoptr i64 %469 to ptr
  %471 = load i64, ptr %470, align 8
  %472 = add i64 %468, %461
  %473 = inttoptr i64 %472 to ptr
  store i64 %471, ptr %473, align 8
  %474 = icmp eq i64 %423, %467
  br i1 %474, label %475, label %465
475:
  %476 = add nsw i64 %460, %456
  br label %477
477:
  %478 = phi i64 [ %479, %477 ], [ 0, %475 ]
  %479 = add nuw nsw i64 %478, 1
  %480 = shl i64 %478, 3
  %481 = add i64 %480, %460
  %482 = inttoptr i64 %481 to ptr
  %483 = load i64, ptr %482, align 8
  %484 = add i64 %480, %476
  %485 = inttoptr i64 %484 to ptr
  store i64 %483, ptr %485, align 8
  %486 = icmp eq i64 %423, %479
  br i1 %486, label %487, label %477
487:
  %488 = load i64, ptr %240, align 8
  %489 = load i64, ptr %415, align 8
  %490 = add nuw nsw i64 %421, 1
  %491 = mul nuw nsw i64 %456, %490
  %492 = add nsw i64 %489, %491
  br label %493
493:
  %494 = phi i64 [ %495, %493 ], [ 0, %487 ]
  %495 = add nuw nsw i64 %494, 1
  %496 = shl i64 %494, 3
  %497 = add i64 %496, %488
  %498 = inttoptr i64 %497 to ptr
  %499 = load i64, ptr %498, align 8
  %500 = add i64 %492, %496
  %501 = inttoptr i64 %500 to ptr
  store i64 %499, ptr %501, align 8
  %502 = icmp eq i64 %423, %495
  br i1 %502, label %503, label %493
503:
  %504 = phi i64 [ %464, %463 ], [ %476, %493 ]
  %505 = shl i64 %447, 3
  %506 = add i64 %460, %505
  %507 = inttoptr i64 %506 to ptr
  %508 = load i64, ptr %507, align 8
  %509 = load i64, ptr %598, align 8
  %510 = add i64 %509, %425
  %511 = inttoptr i64 %510 to ptr
  store i64 %508, ptr %511, align 8
  %512 = shl i64 %508, 3
  %513 = add i64 %512, %458
  %514 = inttoptr i64 %513 to ptr
  %515 = load i64, ptr %514, align 8
  %516 = xor i64 %515, -7046029254386353131
  %517 = lshr i64 %516, 32
  %518 = xor i64 %517, %516
  %519 = mul i64 %518, -2960836687051489901
  %520 = lshr i64 %519, 32
  %521 = xor i64 %520, %519
  %522 = mul i64 %521, -2960836687051489901
  %523 = lshr i64 %522, 32
  %524 = xor i64 %523, %522
  %525 = add i64 %512, %461
  %526 = inttoptr i64 %525 to ptr
  store i64 %524, ptr %526, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @0(ptr %7, i64 %2, i64 %461, i64 %504)
  %527 = load i64, ptr %7, align 8
  %528 = load i64, ptr %54, align 8
  %529 = icmp slt i64 %527, %528
  br i1 %529, label %532, label %568
530:
  %531 = load i64, ptr %54, align 8
  br label %532
532:
  %533 = phi i64 [ %531, %530 ], [ %528, %503 ]
  %534 = phi i64 [ %562, %530 ], [ %527, %503 ]
  %535 = load i64, ptr %600, align 8
  %536 = load i64, ptr %602, align 8
  %537 = inttoptr i64 %536 to ptr
  %538 = tail call i64 %537(i64 %35, i64 %461, i64 %535)
  %539 = icmp slt i64 %533, 1
  br i1 %539, label %561, label %540
540:
  %541 = phi i64 [ %542, %540 ], [ 0, %532 ]
  %542 = add nuw nsw i64 %541, 1
  %543 = shl i64 %541, 3
  %544 = add i64 %543, %461
  %545 = inttoptr i64 %544 to ptr
  %546 = load i64, ptr %545, align 8
  %547 = mul i64 %546, -7046029254386353131
  %548 = add i64 %543, %535
  %549 = inttoptr i64 %548 to ptr
  %550 = load i64, ptr %549, align 8
  %551 = add i64 %547, %550
  %552 = lshr i64 %551, 32
  %553 = xor i64 %552, %551
  %554 = mul i64 %553, -2960836687051489901
  %555 = lshr i64 %554, 32
  %556 = xor i64 %555, %554
  %557 = mul i64 %556, -2960836687051489901
  %558 = lshr i64 %557, 32
  %559 = xor i64 %558, %557
  store i64 %559, ptr %545, align 8
  store i64 0, ptr %549, align 8
  %560 = icmp eq i64 %533, %542
  br i1 %560, label %561, label %540
561:
  store i64 0, ptr %4, align 8
  call fastcc void @0(ptr %4, i64 %2, i64 %461, i64 %504)
  %562 = load i64, ptr %4, align 8
  %563 = icmp sgt i64 %562, %534
  %564 = icmp slt i64 %562, %528
  %565 = and i1 %563, %564
  br i1 %565, label %530, label %568
566:
  %567 = add nsw i64 %421, -1
  br label %575
568:
  %569 = add nuw nsw i64 %421, 1
  store i8 0, ptr %10, align 1
  call fastcc void @2(ptr %10, i64 %2, i64 %569)
  %570 = load i8, ptr %10, align 1
  %571 = icmp eq i8 %570, 0
  br i1 %571, label %572, label %575
572:
  store i64 0, ptr %11, align 8
  call fastcc void @1(ptr %11, i64 %2, i64 %35, i64 %569, i64 %422)
  %573 = load i64, ptr %11, align 8
  %574 = add nsw i64 %422, 1
  br label %575
575:
  %576 = phi i64 [ %422, %566 ], [ %574, %572 ], [ %422, %568 ]
  %577 = phi i64 [ %567, %566 ], [ %573, %572 ], [ %569, %568 ]
  %578 = icmp sgt i64 %577, -1
  br i1 %578, label %420, label %603
579:
  %580 = phi i64 [ %581, %579 ], [ 0, %412 ]
  %581 = add nuw nsw i64 %580, 1
  %582 = shl i64 %580, 3
  %583 = add i64 %582, %413
  %584 = inttoptr i64 %583 to ptr
  %585 = load i64, ptr %584, align 8
  %586 = add i64 %582, %416
  %587 = inttoptr i64 %586 to ptr
  store i64 %585, ptr %587, align 8
  %588 = icmp eq i64 %417, %581
  br i1 %588, label %589, label %579
589:
  store i8 0, ptr %8, align 1
  call fastcc void @2(ptr %8, i64 %2, i64 0)
  %590 = load i8, ptr %8, align 1
  %591 = icmp eq i8 %590, 0
  br i1 %591, label %419, label %592
592:
  %593 = add i64 %2, 184
  %594 = inttoptr i64 %593 to ptr
  %595 = add i64 %2, 176
  %596 = inttoptr i64 %595 to ptr
  %597 = add i64 %2, 160
  %598 = inttoptr i64 %597 to ptr
  %599 = add i64 %2, 80
  %600 = inttoptr i64 %599 to ptr
  %601 = add i64 %2, 24
  %602 = inttoptr i64 %601 to ptr
  br label %420
603:
  %604 = add i64 %2, 128
  %605 = inttoptr i64 %604 to ptr
  %606 = load i64, ptr %605, align 8
  %607 = shl nsw i64 %55, 3
  %608 = add nsw i64 %606, %607
  %609 = add i64 %2, 88
  %610 = inttoptr i64 %609 to ptr
  %611 = load i64, ptr %610, align 8
  %612 = icmp slt i64 %55, 1
  br i1 %612, label %782, label %772
613:
  %614 = phi ptr [ %63, %66 ], [ %177, %235 ]
  %615 = load i64, ptr %614, align 8
  %616 = load i64, ptr %37, align 8
  %617 = icmp slt i64 %616, 1
  br i1 %617, label %674, label %618
618:
  %619 = add i64 %2, 72
  %620 = inttoptr i64 %619 to ptr
  %621 = add i64 %2, 88
  %622 = inttoptr i64 %621 to ptr
  br label %629
623:
  %624 = phi i64 [ %630, %629 ], [ %660, %643 ]
  %625 = icmp eq i64 %632, %616
  br i1 %625, label %626, label %629
626:
  %627 = icmp ne i64 %624, 0
  %628 = zext i1 %627 to i64
  br label %662
629:
  %630 = phi i64 [ 0, %618 ], [ %624, %623 ]
  %631 = phi i64 [ 0, %618 ], [ %632, %623 ]
  %632 = add nuw nsw i64 %631, 1
  %633 = shl i64 %631, 3
  %634 = load i64, ptr %620, align 8
  %635 = add i64 %634, %633
  %636 = inttoptr i64 %635 to ptr
  %637 = load i64, ptr %636, align 8
  %638 = add i64 %635, 8
  %639 = inttoptr i64 %638 to ptr
  %640 = load i64, ptr %639, align 8
  %641 = sub i64 %640, %637
  %642 = icmp slt i64 %641, 1
  br i1 %642, label %623, label %643
643:
  %644 = phi i64 [ %660, %643 ], [ %630, %629 ]
  %645 = phi i64 [ %647, %643 ], [ %641, %629 ]
  %646 = phi i64 [ %648, %643 ], [ %637, %629 ]
  %647 = add nsw i64 %645, -1
  %648 = add i64 %646, 1
  %649 = load i64, ptr %622, align 8
  %650 = shl i64 %646, 3
  %651 = add i64 %650, %615
  %652 = inttoptr i64 %651 to ptr
  %653 = load i64, ptr %652, align 8
  %654 = sub nsw i64 %646, %637
  %655 = shl i64 %653, 3
  %656 = add i64 %655, %649
  %657 = inttoptr i64 %656 to ptr
  store i64 %654, ptr %657, align 8
  %658 = load i64, ptr %652, align 8
  %659 = xor i64 %658, %646
  %660 = or i64 %659, %644
  %661 = icmp samesign ugt i64 %645, 1
  br i1 %661, label %643, label %623
662:
  %663 = phi i64 [ %732, %729 ], [ %161, %156 ], [ %628, %626 ]
  %664 = icmp eq i64 %663, 0
  br i1 %664, label %674, label %665
665:
  %666 = add i64 %2, 32
  %667 = inttoptr i64 %666 to ptr
  %668 = load i64, ptr %667, align 8
  %669 = add i64 %2, 88
  %670 = inttoptr i64 %669 to ptr
  %671 = load i64, ptr %670, align 8
  %672 = inttoptr i64 %668 to ptr
  %673 = tail call i64 %672(i64 %35, i64 %671, i64 %19)
  br label %674
674:
  %675 = phi i64 [ %19, %665 ], [ %35, %662 ], [ %35, %613 ], [ %35, %705 ]
  %676 = icmp ne i64 %675, %1
  %677 = icmp sgt i64 %16, 0
  %678 = select i1 %676, i1 %677, i1 false
  br i1 %678, label %679, label %799
679:
  %680 = phi i64 [ %681, %679 ], [ 0, %674 ]
  %681 = add nuw nsw i64 %680, 1
  %682 = shl i64 %680, 3
  %683 = add i64 %682, %675
  %684 = inttoptr i64 %683 to ptr
  %685 = load i64, ptr %684, align 8
  %686 = add i64 %682, %1
  %687 = inttoptr i64 %686 to ptr
  store i64 %685, ptr %687, align 8
  %688 = icmp eq i64 %16, %681
  br i1 %688, label %799, label %679
689:
  %690 = phi i64 [ %691, %689 ], [ 0, %60 ]
  %691 = add nuw nsw i64 %690, 1
  %692 = load i64, ptr %63, align 8
  %693 = shl i64 %690, 3
  %694 = add i64 %692, %693
  %695 = inttoptr i64 %694 to ptr
  store i64 %690, ptr %695, align 8
  %696 = icmp eq i64 %691, %55
  br i1 %696, label %64, label %689
697:
  %698 = load i64, ptr %54, align 8
  %699 = icmp sgt i64 %698, 12
  %700 = load i64, ptr %81, align 8
  br i1 %699, label %701, label %705
701:
  %702 = add i64 %2, 144
  %703 = inttoptr i64 %702 to ptr
  %704 = load i64, ptr %703, align 8
  br label %170
705:
  %706 = add i64 %2, 88
  %707 = inttoptr i64 %706 to ptr
  %708 = load i64, ptr %707, align 8
  %709 = load i64, ptr %37, align 8
  %710 = icmp slt i64 %709, 1
  br i1 %710, label %674, label %711
711:
  %712 = add i64 %2, 72
  %713 = inttoptr i64 %712 to ptr
  br label %733
714:
  %715 = phi i64 [ %735, %733 ], [ %727, %718 ]
  %716 = phi i64 [ %734, %733 ], [ %725, %718 ]
  %717 = icmp eq i64 %737, %709
  br i1 %717, label %729, label %733
718:
  %719 = add nsw i64 %753, -1
  %720 = add i64 %752, 1
  %721 = add i64 %754, %708
  %722 = inttoptr i64 %721 to ptr
  store i64 %770, ptr %722, align 8
  %723 = sub nsw i64 %752, %742
  %724 = xor i64 %770, %723
  %725 = or i64 %724, %750
  %726 = add i64 %723, %751
  %727 = sub i64 %726, %770
  %728 = icmp sgt i64 %753, 1
  br i1 %728, label %749, label %714
729:
  %730 = icmp eq i64 %715, 0
  %731 = icmp ne i64 %716, 0
  %732 = zext i1 %731 to i64
  br i1 %730, label %662, label %163
733:
  %734 = phi i64 [ 0, %711 ], [ %716, %714 ]
  %735 = phi i64 [ 0, %711 ], [ %715, %714 ]
  %736 = phi i64 [ 0, %711 ], [ %737, %714 ]
  %737 = add nuw nsw i64 %736, 1
  %738 = shl i64 %736, 3
  %739 = load i64, ptr %713, align 8
  %740 = add i64 %739, %738
  %741 = inttoptr i64 %740 to ptr
  %742 = load i64, ptr %741, align 8
  %743 = add i64 %740, 8
  %744 = inttoptr i64 %743 to ptr
  %745 = load i64, ptr %744, align 8
  %746 = sub i64 %745, %742
  %747 = tail call i64 @llvm.smax.i64(i64 %746, i64 0)
  %748 = icmp slt i64 %746, 1
  br i1 %748, label %714, label %749
749:
  %750 = phi i64 [ %725, %718 ], [ %734, %733 ]
  %751 = phi i64 [ %727, %718 ], [ %735, %733 ]
  %752 = phi i64 [ %720, %718 ], [ %742, %733 ]
  %753 = phi i64 [ %719, %718 ], [ %747, %733 ]
  %754 = shl i64 %752, 3
  %755 = add i64 %754, %700
  %756 = inttoptr i64 %755 to ptr
  %757 = load i64, ptr %756, align 8
  br label %758
758:
  %759 = phi i64 [ 0, %749 ], [ %770, %758 ]
  %760 = phi i64 [ %747, %749 ], [ %762, %758 ]
  %761 = phi i64 [ %742, %749 ], [ %763, %758 ]
  %762 = add nsw i64 %760, -1
  %763 = add i64 %761, 1
  %764 = shl i64 %761, 3
  %765 = add i64 %764, %700
  %766 = inttoptr i64 %765 to ptr
  %767 = load i64, ptr %766, align 8
  %768 = icmp ult i64 %767, %757
  %769 = zext i1 %768 to i64
  %770 = add nuw nsw i64 %759, %769
  %771 = icmp sgt i64 %760, 1
  br i1 %771, label %758, label %718
772:
  %773 = phi i64 [ %774, %772 ], [ 0, %603 ]
  %774 = add nuw nsw i64 %773, 1
  %775 = shl i64 %773, 3
  %776 = add i64 %608, %775
  %777 = inttoptr i64 %776 to ptr
  %778 = load i64, ptr %777, align 8
  %779 = add i64 %775, %611
  %780 = inttoptr i64 %779 to ptr
  store i64 %778, ptr %780, align 8
  %781 = icmp eq i64 %55, %774
  br i1 %781, label %782, label %772
782:
  %783 = add i64 %2, 120
  %784 = inttoptr i64 %783 to ptr
  %785 = load i64, ptr %784, align 8
  %786 = shl nsw i64 %16, 3
  %787 = add nsw i64 %785, %786
  %788 = icmp slt i64 %16, 1
  br i1 %788, label %799, label %789
789:
  %790 = phi i64 [ %791, %789 ], [ 0, %782 ]
  %791 = add nuw nsw i64 %790, 1
  %792 = shl i64 %790, 3
  %793 = add i64 %787, %792
  %794 = inttoptr i64 %793 to ptr
  %795 = load i64, ptr %794, align 8
  %796 = add i64 %792, %1
  %797 = inttoptr i64 %796 to ptr
  store i64 %795, ptr %797, align 8
  %798 = icmp eq i64 %16, %791
  br i1 %798, label %799, label %789
799:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
