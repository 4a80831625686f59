; made from 7f268d94899f2b09ea59687b4e18d2ff7e03e52635644507b0718277a6e757eb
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
  br i1 %41, label %802, label %42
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
  br i1 %51, label %802, label %42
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
  br i1 %61, label %66, label %692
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
  br label %616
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
  br i1 %103, label %700, label %104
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
  br i1 %124, label %700, label %104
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
  %160 = add i64 %2, 200
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = inttoptr i64 %78 to ptr
  %164 = tail call i64 %163(i64 %35, i64 %82, i64 %159, i64 %19, i64 %162)
  %165 = icmp slt i64 %164, 0
  br i1 %165, label %166, label %665
166:
  %167 = load i64, ptr %54, align 8
  %168 = load i64, ptr %81, align 8
  %169 = add i64 %2, 144
  %170 = inttoptr i64 %169 to ptr
  %171 = load i64, ptr %170, align 8
  %172 = icmp slt i64 %167, 1
  br i1 %172, label %178, label %173
173:
  %174 = phi i64 [ %707, %704 ], [ %171, %166 ]
  %175 = phi ptr [ %706, %704 ], [ %170, %166 ]
  %176 = phi i64 [ %701, %704 ], [ %167, %166 ]
  %177 = phi i64 [ %703, %704 ], [ %168, %166 ]
  br label %231
178:
  %179 = phi i64 [ %171, %166 ], [ %174, %231 ]
  %180 = phi ptr [ %170, %166 ], [ %175, %231 ]
  %181 = phi i64 [ %168, %166 ], [ %177, %231 ]
  store i64 0, ptr %13, align 8
  call fastcc void @0(ptr %13, i64 %2, i64 %181, i64 %179)
  %182 = load i64, ptr %13, align 8
  %183 = load i64, ptr %77, align 8
  %184 = icmp eq i64 %183, 0
  br i1 %184, label %185, label %238
185:
  %186 = load i64, ptr %54, align 8
  %187 = icmp slt i64 %182, %186
  br i1 %187, label %188, label %229
188:
  %189 = add i64 %2, 80
  %190 = inttoptr i64 %189 to ptr
  %191 = add i64 %2, 24
  %192 = inttoptr i64 %191 to ptr
  br label %195
193:
  %194 = load i64, ptr %54, align 8
  br label %195
195:
  %196 = phi i64 [ %194, %193 ], [ %186, %188 ]
  %197 = phi i64 [ %227, %193 ], [ %182, %188 ]
  %198 = load i64, ptr %190, align 8
  %199 = load i64, ptr %192, align 8
  %200 = inttoptr i64 %199 to ptr
  %201 = tail call i64 %200(i64 %35, i64 %181, i64 %198)
  %202 = icmp slt i64 %196, 1
  br i1 %202, label %226, label %203
203:
  %204 = phi i64 [ %205, %203 ], [ 0, %195 ]
  %205 = add nuw nsw i64 %204, 1
  %206 = shl i64 %204, 3
  %207 = add i64 %206, %181
  %208 = inttoptr i64 %207 to ptr
  %209 = load i64, ptr %208, align 8
  %210 = mul i64 %209, -7046029254386353131
  %211 = add i64 %206, %198
  %212 = inttoptr i64 %211 to ptr
  %213 = load i64, ptr %212, align 8
  %214 = add i64 %210, %213
  %215 = lshr i64 %214, 32
  %216 = xor i64 %215, %214
  %217 = mul i64 %216, -2960836687051489901
  %218 = lshr i64 %217, 32
  %219 = xor i64 %218, %217
  %220 = mul i64 %219, -2960836687051489901
  %221 = lshr i64 %220, 32
  %222 = xor i64 %221, %220
  store i64 %222, ptr %208, align 8
  store i64 0, ptr %212, align 8
  %223 = icmp eq i64 %196, %205
  br i1 %223, label %226, label %203
224:
  %225 = icmp slt i64 %227, %186
  br i1 %225, label %193, label %229
226:
  store i64 0, ptr %12, align 8
  call fastcc void @0(ptr %12, i64 %2, i64 %181, i64 %179)
  %227 = load i64, ptr %12, align 8
  %228 = icmp sgt i64 %227, %197
  br i1 %228, label %224, label %229
229:
  %230 = phi i64 [ %182, %185 ], [ %227, %224 ], [ %197, %226 ]
  br label %238
231:
  %232 = phi i64 [ %233, %231 ], [ 0, %173 ]
  %233 = add nuw nsw i64 %232, 1
  %234 = shl i64 %232, 3
  %235 = add i64 %234, %174
  %236 = inttoptr i64 %235 to ptr
  store i64 %232, ptr %236, align 8
  %237 = icmp eq i64 %176, %233
  br i1 %237, label %178, label %231
238:
  %239 = phi i64 [ %230, %229 ], [ %182, %178 ]
  %240 = icmp slt i64 %239, %55
  br i1 %240, label %241, label %616
241:
  store i64 0, ptr %9, align 8
  store i8 0, ptr %10, align 1
  store i64 0, ptr %11, align 8
  %242 = add i64 %2, 112
  %243 = inttoptr i64 %242 to ptr
  %244 = load i64, ptr %243, align 8
  %245 = load i64, ptr %180, align 8
  %246 = load i64, ptr %37, align 8
  %247 = icmp slt i64 %246, 1
  br i1 %247, label %415, label %248
248:
  %249 = add i64 %2, 72
  %250 = inttoptr i64 %249 to ptr
  %251 = add i64 %2, 88
  %252 = inttoptr i64 %251 to ptr
  br label %339
253:
  %254 = icmp eq i64 %341, %246
  br i1 %254, label %255, label %339
255:
  %256 = load i64, ptr %37, align 8
  %257 = icmp slt i64 %256, 1
  br i1 %257, label %415, label %258
258:
  %259 = add i64 %2, 32
  %260 = inttoptr i64 %259 to ptr
  br label %367
261:
  %262 = phi i64 [ %382, %335 ], [ %374, %379 ]
  %263 = load i64, ptr %81, align 8
  %264 = load i64, ptr %180, align 8
  %265 = shl i64 %262, 3
  %266 = add i64 %264, %265
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = shl i64 %268, 3
  %270 = add i64 %269, %263
  %271 = inttoptr i64 %270 to ptr
  %272 = load i64, ptr %271, align 8
  %273 = add nsw i64 %262, 1
  %274 = icmp slt i64 %273, %377
  br i1 %274, label %275, label %381
275:
  %276 = shl i64 %273, 3
  %277 = add i64 %264, %276
  %278 = inttoptr i64 %277 to ptr
  %279 = load i64, ptr %278, align 8
  %280 = shl i64 %279, 3
  %281 = add i64 %280, %263
  %282 = inttoptr i64 %281 to ptr
  %283 = load i64, ptr %282, align 8
  %284 = icmp eq i64 %283, %272
  br i1 %284, label %285, label %381
285:
  %286 = phi i64 [ %289, %288 ], [ %273, %275 ]
  %287 = icmp eq i64 %286, %380
  br i1 %287, label %381, label %288
288:
  %289 = add nsw i64 %286, 1
  %290 = shl i64 %289, 3
  %291 = add i64 %290, %264
  %292 = inttoptr i64 %291 to ptr
  %293 = load i64, ptr %292, align 8
  %294 = shl i64 %293, 3
  %295 = add i64 %294, %263
  %296 = inttoptr i64 %295 to ptr
  %297 = load i64, ptr %296, align 8
  %298 = icmp eq i64 %297, %272
  br i1 %298, label %285, label %381
299:
  %300 = load i64, ptr %252, align 8
  %301 = add i64 %300, %410
  %302 = inttoptr i64 %301 to ptr
  store i64 %400, ptr %302, align 8
  %303 = sub nsw i64 %409, %374
  %304 = add i64 %300, %394
  %305 = inttoptr i64 %304 to ptr
  store i64 %303, ptr %305, align 8
  %306 = load i64, ptr %260, align 8
  %307 = load i64, ptr %18, align 8
  %308 = inttoptr i64 %306 to ptr
  %309 = tail call i64 %308(i64 %35, i64 %300, i64 %307)
  store i64 %303, ptr %302, align 8
  store i64 %400, ptr %305, align 8
  %310 = load i64, ptr %18, align 8
  %311 = load i64, ptr %15, align 8
  %312 = tail call i64 @llvm.smax.i64(i64 %311, i64 0)
  br label %313
313:
  %314 = phi i64 [ 0, %299 ], [ %319, %317 ]
  %315 = phi i64 [ %312, %299 ], [ %318, %317 ]
  %316 = icmp eq i64 %314, %312
  br i1 %316, label %330, label %317
317:
  %318 = add nsw i64 %315, -1
  %319 = add nuw i64 %314, 1
  %320 = shl i64 %314, 3
  %321 = add i64 %320, %35
  %322 = inttoptr i64 %321 to ptr
  %323 = load i64, ptr %322, align 8
  %324 = add i64 %320, %310
  %325 = inttoptr i64 %324 to ptr
  %326 = load i64, ptr %325, align 8
  %327 = icmp eq i64 %323, %326
  br i1 %327, label %313, label %328
328:
  %329 = icmp sgt i64 %315, 0
  br i1 %329, label %331, label %330
330:
  store i64 %409, ptr %396, align 8
  br label %333
331:
  %332 = icmp sgt i64 %402, 1
  br i1 %332, label %401, label %333
333:
  %334 = icmp sgt i64 %386, 1
  br i1 %334, label %385, label %335
335:
  %336 = icmp slt i64 %382, %377
  br i1 %336, label %261, label %337
337:
  %338 = icmp eq i64 %369, %256
  br i1 %338, label %415, label %367
339:
  %340 = phi i64 [ 0, %248 ], [ %341, %253 ]
  %341 = add nuw nsw i64 %340, 1
  %342 = shl i64 %340, 3
  %343 = load i64, ptr %250, align 8
  %344 = add i64 %343, %342
  %345 = inttoptr i64 %344 to ptr
  %346 = load i64, ptr %345, align 8
  %347 = add i64 %344, 8
  %348 = inttoptr i64 %347 to ptr
  %349 = load i64, ptr %348, align 8
  %350 = sub i64 %349, %346
  %351 = icmp slt i64 %350, 1
  br i1 %351, label %253, label %352
352:
  %353 = phi i64 [ %355, %352 ], [ %350, %339 ]
  %354 = phi i64 [ %356, %352 ], [ %346, %339 ]
  %355 = add nsw i64 %353, -1
  %356 = add i64 %354, 1
  %357 = load i64, ptr %252, align 8
  %358 = load i64, ptr %250, align 8
  %359 = add i64 %358, %342
  %360 = inttoptr i64 %359 to ptr
  %361 = load i64, ptr %360, align 8
  %362 = sub nsw i64 %354, %361
  %363 = shl i64 %354, 3
  %364 = add i64 %357, %363
  %365 = inttoptr i64 %364 to ptr
  store i64 %362, ptr %365, align 8
  %366 = icmp samesign ugt i64 %353, 1
  br i1 %366, label %352, label %253
367:
  %368 = phi i64 [ 0, %258 ], [ %369, %337 ]
  %369 = add nuw nsw i64 %368, 1
  %370 = shl i64 %368, 3
  %371 = load i64, ptr %250, align 8
  %372 = add i64 %371, %370
  %373 = inttoptr i64 %372 to ptr
  %374 = load i64, ptr %373, align 8
  %375 = add i64 %372, 8
  %376 = inttoptr i64 %375 to ptr
  %377 = load i64, ptr %376, align 8
  %378 = icmp slt i64 %374, %377
  br i1 %378, label %379, label %337
379:
  %380 = add nsw i64 %377, -1
  br label %261
381:
  %382 = phi i64 [ %273, %275 ], [ %273, %261 ], [ %289, %288 ], [ %377, %285 ]
  %383 = sub i64 %382, %262
  %384 = icmp slt i64 %383, 1
  br i1 %384, label %335, label %385
385:
  %386 = phi i64 [ %388, %333 ], [ %383, %381 ]
  %387 = phi i64 [ %389, %333 ], [ %262, %381 ]
  %388 = add nsw i64 %386, -1
  %389 = add i64 %387, 1
  %390 = shl i64 %387, 3
  %391 = add i64 %390, %245
  %392 = inttoptr i64 %391 to ptr
  %393 = load i64, ptr %392, align 8
  %394 = shl i64 %393, 3
  %395 = add i64 %394, %244
  %396 = inttoptr i64 %395 to ptr
  store i64 %393, ptr %396, align 8
  %397 = sub i64 %387, %262
  %398 = icmp eq i64 %397, 0
  br i1 %398, label %333, label %399
399:
  %400 = sub nsw i64 %393, %374
  br label %401
401:
  %402 = phi i64 [ %397, %399 ], [ %404, %331 ]
  %403 = phi i64 [ %262, %399 ], [ %405, %331 ]
  %404 = add nsw i64 %402, -1
  %405 = add i64 %403, 1
  %406 = shl i64 %403, 3
  %407 = add i64 %406, %245
  %408 = inttoptr i64 %407 to ptr
  %409 = load i64, ptr %408, align 8
  %410 = shl i64 %409, 3
  %411 = add i64 %410, %244
  %412 = inttoptr i64 %411 to ptr
  %413 = load i64, ptr %412, align 8
  %414 = icmp eq i64 %413, %409
  br i1 %414, label %299, label %331
415:
  %416 = load i64, ptr %243, align 8
  %417 = add i64 %2, 152
  %418 = inttoptr i64 %417 to ptr
  %419 = load i64, ptr %418, align 8
  %420 = load i64, ptr %54, align 8
  %421 = icmp slt i64 %420, 1
  br i1 %421, label %592, label %582
422:
  call fastcc void @1(ptr %9, i64 %2, i64 %35, i64 0, i64 0)
  br label %606
423:
  %424 = phi i64 [ %580, %578 ], [ 0, %595 ]
  %425 = phi i64 [ %579, %578 ], [ 0, %595 ]
  %426 = load i64, ptr %54, align 8
  %427 = load i64, ptr %597, align 8
  %428 = shl i64 %424, 3
  %429 = add i64 %427, %428
  %430 = inttoptr i64 %429 to ptr
  %431 = load i64, ptr %430, align 8
  %432 = load i64, ptr %599, align 8
  %433 = add i64 %432, %428
  %434 = inttoptr i64 %433 to ptr
  %435 = load i64, ptr %434, align 8
  %436 = icmp slt i64 %431, %435
  br i1 %436, label %437, label %449
437:
  store i8 0, ptr %5, align 1
  call fastcc void @3(ptr %5, i64 %2, i64 %424, i64 %431)
  %438 = load i8, ptr %5, align 1
  %439 = icmp eq i8 %438, 0
  br i1 %439, label %449, label %440
440:
  %441 = add nsw i64 %435, -1
  br label %442
442:
  %443 = phi i64 [ %446, %445 ], [ %431, %440 ]
  %444 = icmp eq i64 %443, %441
  br i1 %444, label %449, label %445
445:
  %446 = add nsw i64 %443, 1
  store i8 0, ptr %6, align 1
  call fastcc void @3(ptr %6, i64 %2, i64 %424, i64 %446)
  %447 = load i8, ptr %6, align 1
  %448 = icmp eq i8 %447, 0
  br i1 %448, label %449, label %442
449:
  %450 = phi i64 [ %431, %437 ], [ %431, %423 ], [ %435, %442 ], [ %446, %445 ]
  %451 = add nsw i64 %450, 1
  store i64 %451, ptr %430, align 8
  %452 = load i64, ptr %599, align 8
  %453 = add i64 %452, %428
  %454 = inttoptr i64 %453 to ptr
  %455 = load i64, ptr %454, align 8
  %456 = icmp slt i64 %450, %455
  br i1 %456, label %457, label %569
457:
  %458 = load i64, ptr %81, align 8
  %459 = shl nsw i64 %426, 3
  %460 = mul nsw i64 %459, %424
  %461 = add nsw i64 %458, %460
  %462 = load i64, ptr %180, align 8
  %463 = add nsw i64 %462, %460
  %464 = add nsw i64 %461, %459
  %465 = icmp slt i64 %426, 1
  br i1 %465, label %466, label %468
466:
  %467 = add nsw i64 %463, %459
  br label %506
468:
  %469 = phi i64 [ %470, %468 ], [ 0, %457 ]
  %470 = add nuw nsw i64 %469, 1
  %471 = shl i64 %469, 3
  %472 = add i64 %471, %461
  %473 = inttoptr i64 %472 to ptr
  %474 = load i64, ptr %473, align 8
  %475 = add i64 %471, %464
  %476 = inttoptr i64 %475 to ptr
  store i64 %474, ptr %476, align 8
  %477 = icmp eq i64 %426, %470
  br i1 %477, label %478, label %468
478:
  %479 = add nsw i64 %463, %459
  br label %480
480:
  %481 = phi i64 [ %482, %480 ], [ 0, %478 ]
  %482 = add nuw nsw i64 %481, 1
  %483 = shl i64 %481, 3
  %484 = add i64 %483, %463
  %485 = inttoptr i64 %484 to ptr
  %486 = load i64, ptr %485, align 8
  %487 = add i64 %483, %479
  %488 = inttoptr i64 %487 to ptr
  store i64 %486, ptr %488, align 8
  %489 = icmp eq i64 %426, %482
  br i1 %489, label %490, label %480
490:
  %491 = load i64, ptr %243, align 8
  %492 = load i64, ptr %418, align 8
  %493 = add nuw nsw i64 %424, 1
  %494 = mul nuw nsw i64 %459, %493
  %495 = add nsw i64 %492, %494
  br label %496
496:
  %497 = phi i64 [ %498, %496 ], [ 0, %490 ]
  %498 = add nuw nsw i64 %497, 1
  %499 = shl i64 %497, 3
  %500 = add i64 %499, %491
  %501 = inttoptr i64 %500 to ptr
  %502 = load i64, ptr %501, align 8
  %503 = add i64 %495, %499
  %504 = inttoptr i64 %503 to ptr
  store i64 %502, ptr %504, align 8
  %505 = icmp eq i64 %426, %498
  br i1 %505, label %506, label %496
506:
  %507 = phi i64 [ %467, %466 ], [ %479, %496 ]
  %508 = shl i64 %450, 3
  %509 = add i64 %463, %508
  %510 = inttoptr i64 %509 to ptr
  %511 = load i64, ptr %510, align 8
  %512 = load i64, ptr %601, align 8
  %513 = add i64 %512, %428
  %514 = inttoptr i64 %513 to ptr
  store i64 %511, ptr %514, align 8
  %515 = shl i64 %511, 3
  %516 = add i64 %515, %461
  %517 = inttoptr i64 %516 to ptr
  %518 = load i64, ptr %517, align 8
  %519 = xor i64 %518, -7046029254386353131
  %520 = lshr i64 %519, 32
  %521 = xor i64 %520, %519
  %522 = mul i64 %521, -2960836687051489901
  %523 = lshr i64 %522, 32
  %524 = xor i64 %523, %522
  %525 = mul i64 %524, -2960836687051489901
  %526 = lshr i64 %525, 32
  %527 = xor i64 %526, %525
  %528 = add i64 %515, %464
  %529 = inttoptr i64 %528 to ptr
  store i64 %527, ptr %529, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @0(ptr %7, i64 %2, i64 %464, i64 %507)
  %530 = load i64, ptr %7, align 8
  %531 = load i64, ptr %54, align 8
  %532 = icmp slt i64 %530, %531
  br i1 %532, label %535, label %571
533:
  %534 = load i64, ptr %54, align 8
  br label %535
535:
  %536 = phi i64 [ %534, %533 ], [ %531, %506 ]
  %537 = phi i64 [ %565, %533 ], [ %530, %506 ]
  %538 = load i64, ptr %603, align 8
  %539 = load i64, ptr %605, align 8
  %540 = inttoptr i64 %539 to ptr
  %541 = tail call i64 %540(i64 %35, i64 %464, i64 %538)
  %542 = icmp slt i64 %536, 1
  br i1 %542, label %564, label %543
543:
  %544 = phi i64 [ %545, %543 ], [ 0, %535 ]
  %545 = add nuw nsw i64 %544, 1
  %546 = shl i64 %544, 3
  %547 = add i64 %546, %464
  %548 = inttoptr i64 %547 to ptr
  %549 = load i64, ptr %548, align 8
  %550 = mul i64 %549, -7046029254386353131
  %551 = add i64 %546, %538
  %552 = inttoptr i64 %551 to ptr
  %553 = load i64, ptr %552, align 8
  %554 = add i64 %550, %553
  %555 = lshr i64 %554, 32
  %556 = xor i64 %555, %554
  %557 = mul i64 %556, -2960836687051489901
  %558 = lshr i64 %557, 32
  %559 = xor i64 %558, %557
  %560 = mul i64 %559, -2960836687051489901
  %561 = lshr i64 %560, 32
  %562 = xor i64 %561, %560
  store i64 %562, ptr %548, align 8
  store i64 0, ptr %552, align 8
  %563 = icmp eq i64 %536, %545
  br i1 %563, label %564, label %543
564:
  store i64 0, ptr %4, align 8
  call fastcc void @0(ptr %4, i64 %2, i64 %464, i64 %507)
  %565 = load i64, ptr %4, align 8
  %566 = icmp sgt i64 %565, %537
  %567 = icmp slt i64 %565, %531
  %568 = and i1 %566, %567
  br i1 %568, label %533, label %571
569:
  %570 = add nsw i64 %424, -1
  br label %578
571:
  %572 = add nuw nsw i64 %424, 1
  store i8 0, ptr %10, align 1
  call fastcc void @2(ptr %10, i64 %2, i64 %572)
  %573 = load i8, ptr %10, align 1
  %574 = icmp eq i8 %573, 0
  br i1 %574, label %575, label %578
575:
  store i64 0, ptr %11, align 8
  call fastcc void @1(ptr %11, i64 %2, i64 %35, i64 %572, i64 %425)
  %576 = load i64, ptr %11, align 8
  %577 = add nsw i64 %425, 1
  br label %578
578:
  %579 = phi i64 [ %425, %569 ], [ %577, %575 ], [ %425, %571 ]
  %580 = phi i64 [ %570, %569 ], [ %576, %575 ], [ %572, %571 ]
  %581 = icmp sgt i64 %580, -1
  br i1 %581, label %423, label %606
582:
  %583 = phi i64 [ %584, %582 ], [ 0, %415 ]
  %584 = add nuw nsw i64 %583, 1
  %585 = shl i64 %583, 3
  %586 = add i64 %585, %416
  %587 = inttoptr i64 %586 to ptr
  %588 = load i64, ptr %587, align 8
  %589 = add i64 %585, %419
  %590 = inttoptr i64 %589 to ptr
  store i64 %588, ptr %590, align 8
  %591 = icmp eq i64 %420, %584
  br i1 %591, label %592, label %582
592:
  store i8 0, ptr %8, align 1
  call fastcc void @2(ptr %8, i64 %2, i64 0)
  %593 = load i8, ptr %8, align 1
  %594 = icmp eq i8 %593, 0
  br i1 %594, label %422, label %595
595:
  %596 = add i64 %2, 184
  %597 = inttoptr i64 %596 to ptr
  %598 = add i64 %2, 176
  %599 = inttoptr i64 %598 to ptr
  %600 = add i64 %2, 160
  %601 = inttoptr i64 %600 to ptr
  %602 = add i64 %2, 80
  %603 = inttoptr i64 %602 to ptr
  %604 = add i64 %2, 24
  %605 = inttoptr i64 %604 to ptr
  br label %423
606:
  %607 = add i64 %2, 128
  %608 = inttoptr i64 %607 to ptr
  %609 = load i64, ptr %608, align 8
  %610 = shl nsw i64 %55, 3
  %611 = add nsw i64 %609, %610
  %612 = add i64 %2, 88
  %613 = inttoptr i64 %612 to ptr
  %614 = load i64, ptr %613, align 8
  %615 = icmp slt i64 %55, 1
  br i1 %615, label %785, label %775
616:
  %617 = phi ptr [ %63, %66 ], [ %180, %238 ]
  %618 = load i64, ptr %617, align 8
  %619 = load i64, ptr %37, align 8
  %620 = icmp slt i64 %619, 1
  br i1 %620, label %677, label %621
621:
  %622 = add i64 %2, 72
  %623 = inttoptr i64 %622 to ptr
  %624 = add i64 %2, 88
  %625 = inttoptr i64 %624 to ptr
  br label %632
626:
  %627 = phi i64 [ %633, %632 ], [ %663, %646 ]
  %628 = icmp eq i64 %635, %619
  br i1 %628, label %629, label %632
629:
  %630 = icmp ne i64 %627, 0
  %631 = zext i1 %630 to i64
  br label %665
632:
  %633 = phi i64 [ 0, %621 ], [ %627, %626 ]
  %634 = phi i64 [ 0, %621 ], [ %635, %626 ]
  %635 = add nuw nsw i64 %634, 1
  %636 = shl i64 %634, 3
  %637 = load i64, ptr %623, align 8
  %638 = add i64 %637, %636
  %639 = inttoptr i64 %638 to ptr
  %640 = load i64, ptr %639, align 8
  %641 = add i64 %638, 8
  %642 = inttoptr i64 %641 to ptr
  %643 = load i64, ptr %642, align 8
  %644 = sub i64 %643, %640
  %645 = icmp slt i64 %644, 1
  br i1 %645, label %626, label %646
646:
  %647 = phi i64 [ %663, %646 ], [ %633, %632 ]
  %648 = phi i64 [ %650, %646 ], [ %644, %632 ]
  %649 = phi i64 [ %651, %646 ], [ %640, %632 ]
  %650 = add nsw i64 %648, -1
  %651 = add i64 %649, 1
  %652 = load i64, ptr %625, align 8
  %653 = shl i64 %649, 3
  %654 = add i64 %653, %618
  %655 = inttoptr i64 %654 to ptr
  %656 = load i64, ptr %655, align 8
  %657 = sub nsw i64 %649, %640
  %658 = shl i64 %656, 3
  %659 = add i64 %658, %652
  %660 = inttoptr i64 %659 to ptr
  store i64 %657, ptr %660, align 8
  %661 = load i64, ptr %655, align 8
  %662 = xor i64 %661, %649
  %663 = or i64 %662, %647
  %664 = icmp samesign ugt i64 %648, 1
  br i1 %664, label %646, label %626
665:
  %666 = phi i64 [ %735, %732 ], [ %164, %156 ], [ %631, %629 ]
  %667 = icmp eq i64 %666, 0
  br i1 %667, label %677, label %668
668:
  %669 = add i64 %2, 32
  %670 = inttoptr i64 %669 to ptr
  %671 = load i64, ptr %670, align 8
  %672 = add i64 %2, 88
  %673 = inttoptr i64 %672 to ptr
  %674 = load i64, ptr %673, align 8
  %675 = inttoptr i64 %671 to ptr
  %676 = tail call i64 %675(i64 %35, i64 %674, i64 %19)
  br label %677
677:
  %678 = phi i64 [ %19, %668 ], [ %35, %665 ], [ %35, %616 ], [ %35, %708 ]
  %679 = icmp ne i64 %678, %1
  %680 = icmp sgt i64 %16, 0
  %681 = select i1 %679, i1 %680, i1 false
  br i1 %681, label %682, label %802
682:
  %683 = phi i64 [ %684, %682 ], [ 0, %677 ]
  %684 = add nuw nsw i64 %683, 1
  %685 = shl i64 %683, 3
  %686 = add i64 %685, %678
  %687 = inttoptr i64 %686 to ptr
  %688 = load i64, ptr %687, align 8
  %689 = add i64 %685, %1
  %690 = inttoptr i64 %689 to ptr
  store i64 %688, ptr %690, align 8
  %691 = icmp eq i64 %16, %684
  br i1 %691, label %802, label %682
692:
  %693 = phi i64 [ %694, %692 ], [ 0, %60 ]
  %694 = add nuw nsw i64 %693, 1
  %695 = load i64, ptr %63, align 8
  %696 = shl i64 %693, 3
  %697 = add i64 %695, %696
  %698 = inttoptr i64 %697 to ptr
  store i64 %693, ptr %698, align 8
  %699 = icmp eq i64 %694, %55
  br i1 %699, label %64, label %692
700:
  %701 = load i64, ptr %54, align 8
  %702 = icmp sgt i64 %701, 12
  %703 = load i64, ptr %81, align 8
  br i1 %702, label %704, label %708
704:
  %705 = add i64 %2, 144
  %706 = inttoptr i64 %705 to ptr
  %707 = load i64, ptr %706, align 8
  br label %173
708:
  %709 = add i64 %2, 88
  %710 = inttoptr i64 %709 to ptr
  %711 = load i64, ptr %710, align 8
  %712 = load i64, ptr %37, align 8
  %713 = icmp slt i64 %712, 1
  br i1 %713, label %677, label %714
714:
  %715 = add i64 %2, 72
  %716 = inttoptr i64 %715 to ptr
  br label %736
717:
  %718 = phi i64 [ %738, %736 ], [ %730, %721 ]
  %719 = phi i64 [ %737, %736 ], [ %728, %721 ]
  %720 = icmp eq i64 %740, %712
  br i1 %720, label %732, label %736
721:
  %722 = add nsw i64 %756, -1
  %723 = add i64 %755, 1
  %724 = add i64 %757, %711
  %725 = inttoptr i64 %724 to ptr
  store i64 %773, ptr %725, align 8
  %726 = sub nsw i64 %755, %745
  %727 = xor i64 %773, %726
  %728 = or i64 %727, %753
  %729 = add i64 %726, %754
  %730 = sub i64 %729, %773
  %731 = icmp sgt i64 %756, 1
  br i1 %731, label %752, label %717
732:
  %733 = icmp eq i64 %718, 0
  %734 = icmp ne i64 %719, 0
  %735 = zext i1 %734 to i64
  br i1 %733, label %665, label %166
736:
  %737 = phi i64 [ 0, %714 ], [ %719, %717 ]
  %738 = phi i64 [ 0, %714 ], [ %718, %717 ]
  %739 = phi i64 [ 0, %714 ], [ %740, %717 ]
  %740 = add nuw nsw i64 %739, 1
  %741 = shl i64 %739, 3
  %742 = load i64, ptr %716, align 8
  %743 = add i64 %742, %741
  %744 = inttoptr i64 %743 to ptr
  %745 = load i64, ptr %744, align 8
  %746 = add i64 %743, 8
  %747 = inttoptr i64 %746 to ptr
  %748 = load i64, ptr %747, align 8
  %749 = sub i64 %748, %745
  %750 = tail call i64 @llvm.smax.i64(i64 %749, i64 0)
  %751 = icmp slt i64 %749, 1
  br i1 %751, label %717, label %752
752:
  %753 = phi i64 [ %728, %721 ], [ %737, %736 ]
  %754 = phi i64 [ %730, %721 ], [ %738, %736 ]
  %755 = phi i64 [ %723, %721 ], [ %745, %736 ]
  %756 = phi i64 [ %722, %721 ], [ %750, %736 ]
  %757 = shl i64 %755, 3
  %758 = add i64 %757, %703
  %759 = inttoptr i64 %758 to ptr
  %760 = load i64, ptr %759, align 8
  br label %761
761:
  %762 = phi i64 [ 0, %752 ], [ %773, %761 ]
  %763 = phi i64 [ %750, %752 ], [ %765, %761 ]
  %764 = phi i64 [ %745, %752 ], [ %766, %761 ]
  %765 = add nsw i64 %763, -1
  %766 = add i64 %764, 1
  %767 = shl i64 %764, 3
  %768 = add i64 %767, %703
  %769 = inttoptr i64 %768 to ptr
  %770 = load i64, ptr %769, align 8
  %771 = icmp ult i64 %770, %760
  %772 = zext i1 %771 to i64
  %773 = add nuw nsw i64 %762, %772
  %774 = icmp sgt i64 %763, 1
  br i1 %774, label %761, label %721
775:
  %776 = phi i64 [ %777, %775 ], [ 0, %606 ]
  %777 = add nuw nsw i64 %776, 1
  %778 = shl i64 %776, 3
  %779 = add i64 %611, %778
  %780 = inttoptr i64 %779 to ptr
  %781 = load i64, ptr %780, align 8
  %782 = add i64 %778, %614
  %783 = inttoptr i64 %782 to ptr
  store i64 %781, ptr %783, align 8
  %784 = icmp eq i64 %55, %777
  br i1 %784, label %785, label %775
785:
  %786 = add i64 %2, 120
  %787 = inttoptr i64 %786 to ptr
  %788 = load i64, ptr %787, align 8
  %789 = shl nsw i64 %16, 3
  %790 = add nsw i64 %788, %789
  %791 = icmp slt i64 %16, 1
  br i1 %791, label %802, label %792
792:
  %793 = phi i64 [ %794, %792 ], [ 0, %785 ]
  %794 = add nuw nsw i64 %793, 1
  %795 = shl i64 %793, 3
  %796 = add i64 %790, %795
  %797 = inttoptr i64 %796 to ptr
  %798 = load i64, ptr %797, align 8
  %799 = add i64 %795, %1
  %800 = inttoptr i64 %799 to ptr
  store i64 %798, ptr %800, align 8
  %801 = icmp eq i64 %16, %794
  br i1 %801, label %802, label %792
802:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
