; made from 62263dda7fcb8a28a13fc9339c588ff63b73262eff54a6d10534a32f95c7a8d5
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = add i64 %1, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp slt i64 %7, 1
  br i1 %8, label %74, label %9
9:
  %10 = add i64 %1, 64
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
  %10 = add i64 %1, 96
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = add i64 %1, 112
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %1, 136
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
  %28 = add i64 %1, 80
  %29 = inttoptr i64 %28 to ptr
  br label %66
30:
  %31 = add i64 %1, 64
  %32 = inttoptr i64 %31 to ptr
  %33 = add i64 %1, 80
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
  %79 = add i64 %1, 120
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
  %184 = add i64 %1, 120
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
  %7 = add i64 %1, 136
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = shl i64 %2, 3
  %11 = mul i64 %10, %6
  %12 = add nsw i64 %11, %9
  %13 = add i64 %1, 104
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = add i64 %1, 8
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = icmp slt i64 %18, 1
  br i1 %19, label %99, label %20
20:
  %21 = add nsw i64 %6, 1
  %22 = add i64 %1, 64
  %23 = inttoptr i64 %22 to ptr
  %24 = add i64 %1, 128
  %25 = inttoptr i64 %24 to ptr
  %26 = add i64 %1, 160
  %27 = inttoptr i64 %26 to ptr
  %28 = add i64 %1, 176
  %29 = inttoptr i64 %28 to ptr
  %30 = add i64 %1, 168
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
  %8 = add i64 %1, 136
  %9 = inttoptr i64 %8 to ptr
  %10 = load i64, ptr %9, align 8
  %11 = shl nsw i64 %7, 3
  %12 = mul nsw i64 %11, %2
  %13 = add nsw i64 %12, %10
  %14 = add i64 %1, 144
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
  %90 = add i64 %1, 160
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
  %9 = add i64 %1, 80
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %1, 88
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = add i64 %1, 120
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
  %26 = add i64 %1, 64
  %27 = inttoptr i64 %26 to ptr
  br label %81
28:
  %29 = icmp eq i64 %83, %23
  br i1 %29, label %30, label %81
30:
  %31 = tail call i64 @llvm.smax.i64(i64 %2, i64 0)
  %32 = add i64 %1, 144
  %33 = inttoptr i64 %32 to ptr
  %34 = icmp slt i64 %8, 1
  %35 = add i64 %1, 176
  %36 = inttoptr i64 %35 to ptr
  %37 = add i64 %1, 152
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
  %17 = add i64 %2, 96
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = add i64 %2, 48
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp eq i64 %22, 0
  br i1 %23, label %34, label %24
24:
  %25 = add i64 %2, 184
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = add i64 %2, 56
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
  br i1 %41, label %768, label %42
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
  br i1 %51, label %768, label %42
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
  %62 = add i64 %2, 136
  %63 = inttoptr i64 %62 to ptr
  br i1 %61, label %66, label %660
64:
  %65 = load i64, ptr %57, align 8
  br label %66
66:
  %67 = phi i64 [ %65, %64 ], [ %58, %60 ]
  %68 = add i64 %2, 128
  %69 = inttoptr i64 %68 to ptr
  %70 = load i64, ptr %69, align 8
  %71 = inttoptr i64 %67 to ptr
  %72 = tail call i64 %71(i64 %35, i64 %70)
  %73 = load i64, ptr %69, align 8
  %74 = load i64, ptr %63, align 8
  store i64 0, ptr %14, align 8
  call fastcc void @0(ptr %14, i64 %2, i64 %73, i64 %74)
  br label %587
75:
  %76 = add i64 %2, 128
  %77 = inttoptr i64 %76 to ptr
  %78 = load i64, ptr %77, align 8
  %79 = tail call i64 @llvm.smax.i64(i64 %38, i64 0)
  %80 = icmp eq i64 %79, 0
  br i1 %80, label %88, label %81
81:
  %82 = add i64 %2, 64
  %83 = inttoptr i64 %82 to ptr
  br label %120
84:
  %85 = icmp eq i64 %38, %122
  br i1 %85, label %86, label %120
86:
  %87 = load i64, ptr %54, align 8
  br label %88
88:
  %89 = phi i64 [ %87, %86 ], [ %55, %75 ]
  %90 = add i64 %2, 72
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = add i64 %2, 24
  %94 = inttoptr i64 %93 to ptr
  %95 = load i64, ptr %94, align 8
  %96 = inttoptr i64 %95 to ptr
  %97 = tail call i64 %96(i64 %35, i64 %78, i64 %92)
  %98 = icmp slt i64 %89, 1
  br i1 %98, label %668, label %99
99:
  %100 = phi i64 [ %101, %99 ], [ 0, %88 ]
  %101 = add nuw nsw i64 %100, 1
  %102 = shl i64 %100, 3
  %103 = add i64 %102, %78
  %104 = inttoptr i64 %103 to ptr
  %105 = load i64, ptr %104, align 8
  %106 = mul i64 %105, -7046029254386353131
  %107 = add i64 %102, %92
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = add i64 %106, %109
  %111 = lshr i64 %110, 32
  %112 = xor i64 %111, %110
  %113 = mul i64 %112, -2960836687051489901
  %114 = lshr i64 %113, 32
  %115 = xor i64 %114, %113
  %116 = mul i64 %115, -2960836687051489901
  %117 = lshr i64 %116, 32
  %118 = xor i64 %117, %116
  store i64 %118, ptr %104, align 8
  store i64 0, ptr %108, align 8
  %119 = icmp eq i64 %89, %101
  br i1 %119, label %668, label %99
120:
  %121 = phi i64 [ 0, %81 ], [ %122, %84 ]
  %122 = add nuw nsw i64 %121, 1
  %123 = lshr i64 %122, 32
  %124 = xor i64 %123, %122
  %125 = mul i64 %124, -2960836687051489901
  %126 = lshr i64 %125, 32
  %127 = xor i64 %126, %125
  %128 = mul i64 %127, -2960836687051489901
  %129 = lshr i64 %128, 32
  %130 = xor i64 %129, %128
  %131 = load i64, ptr %83, align 8
  %132 = shl i64 %121, 3
  %133 = add i64 %131, %132
  %134 = inttoptr i64 %133 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = shl i64 %122, 3
  %137 = add i64 %136, %131
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = sub i64 %139, %135
  %141 = icmp slt i64 %140, 1
  br i1 %141, label %84, label %142
142:
  %143 = phi i64 [ %145, %142 ], [ %140, %120 ]
  %144 = phi i64 [ %146, %142 ], [ %135, %120 ]
  %145 = add nsw i64 %143, -1
  %146 = add i64 %144, 1
  %147 = shl i64 %144, 3
  %148 = add i64 %147, %78
  %149 = inttoptr i64 %148 to ptr
  store i64 %130, ptr %149, align 8
  %150 = icmp samesign ugt i64 %143, 1
  br i1 %150, label %142, label %84
151:
  %152 = load i64, ptr %77, align 8
  %153 = load i64, ptr %54, align 8
  %154 = add i64 %2, 136
  %155 = inttoptr i64 %154 to ptr
  %156 = load i64, ptr %155, align 8
  %157 = icmp slt i64 %153, 1
  br i1 %157, label %163, label %158
158:
  %159 = phi i64 [ %675, %672 ], [ %156, %151 ]
  %160 = phi ptr [ %674, %672 ], [ %155, %151 ]
  %161 = phi i64 [ %671, %672 ], [ %152, %151 ]
  %162 = phi i64 [ %669, %672 ], [ %153, %151 ]
  br label %206
163:
  %164 = phi i64 [ %156, %151 ], [ %159, %206 ]
  %165 = phi ptr [ %155, %151 ], [ %160, %206 ]
  %166 = phi i64 [ %152, %151 ], [ %161, %206 ]
  store i64 0, ptr %13, align 8
  call fastcc void @0(ptr %13, i64 %2, i64 %166, i64 %164)
  %167 = load i64, ptr %13, align 8
  %168 = load i64, ptr %54, align 8
  %169 = icmp slt i64 %167, %168
  br i1 %169, label %172, label %213
170:
  %171 = load i64, ptr %54, align 8
  br label %172
172:
  %173 = phi i64 [ %171, %170 ], [ %168, %163 ]
  %174 = phi i64 [ %204, %170 ], [ %167, %163 ]
  %175 = load i64, ptr %91, align 8
  %176 = load i64, ptr %94, align 8
  %177 = inttoptr i64 %176 to ptr
  %178 = tail call i64 %177(i64 %35, i64 %166, i64 %175)
  %179 = icmp slt i64 %173, 1
  br i1 %179, label %203, label %180
180:
  %181 = phi i64 [ %182, %180 ], [ 0, %172 ]
  %182 = add nuw nsw i64 %181, 1
  %183 = shl i64 %181, 3
  %184 = add i64 %183, %166
  %185 = inttoptr i64 %184 to ptr
  %186 = load i64, ptr %185, align 8
  %187 = mul i64 %186, -7046029254386353131
  %188 = add i64 %183, %175
  %189 = inttoptr i64 %188 to ptr
  %190 = load i64, ptr %189, align 8
  %191 = add i64 %187, %190
  %192 = lshr i64 %191, 32
  %193 = xor i64 %192, %191
  %194 = mul i64 %193, -2960836687051489901
  %195 = lshr i64 %194, 32
  %196 = xor i64 %195, %194
  %197 = mul i64 %196, -2960836687051489901
  %198 = lshr i64 %197, 32
  %199 = xor i64 %198, %197
  store i64 %199, ptr %185, align 8
  store i64 0, ptr %189, align 8
  %200 = icmp eq i64 %173, %182
  br i1 %200, label %203, label %180
201:
  %202 = icmp slt i64 %204, %168
  br i1 %202, label %170, label %213
203:
  store i64 0, ptr %12, align 8
  call fastcc void @0(ptr %12, i64 %2, i64 %166, i64 %164)
  %204 = load i64, ptr %12, align 8
  %205 = icmp sgt i64 %204, %174
  br i1 %205, label %201, label %213
206:
  %207 = phi i64 [ %208, %206 ], [ 0, %158 ]
  %208 = add nuw nsw i64 %207, 1
  %209 = shl i64 %207, 3
  %210 = add i64 %209, %159
  %211 = inttoptr i64 %210 to ptr
  store i64 %207, ptr %211, align 8
  %212 = icmp eq i64 %162, %208
  br i1 %212, label %163, label %206
213:
  %214 = phi i64 [ %167, %163 ], [ %204, %201 ], [ %174, %203 ]
  %215 = icmp slt i64 %214, %55
  br i1 %215, label %216, label %587
216:
  store i64 0, ptr %9, align 8
  store i8 0, ptr %10, align 1
  store i64 0, ptr %11, align 8
  %217 = add i64 %2, 104
  %218 = inttoptr i64 %217 to ptr
  %219 = load i64, ptr %218, align 8
  %220 = load i64, ptr %165, align 8
  %221 = load i64, ptr %37, align 8
  %222 = icmp slt i64 %221, 1
  br i1 %222, label %390, label %223
223:
  %224 = add i64 %2, 64
  %225 = inttoptr i64 %224 to ptr
  %226 = add i64 %2, 80
  %227 = inttoptr i64 %226 to ptr
  br label %314
228:
  %229 = icmp eq i64 %316, %221
  br i1 %229, label %230, label %314
230:
  %231 = load i64, ptr %37, align 8
  %232 = icmp slt i64 %231, 1
  br i1 %232, label %390, label %233
233:
  %234 = add i64 %2, 32
  %235 = inttoptr i64 %234 to ptr
  br label %342
236:
  %237 = phi i64 [ %357, %310 ], [ %349, %354 ]
  %238 = load i64, ptr %77, align 8
  %239 = load i64, ptr %165, align 8
  %240 = shl i64 %237, 3
  %241 = add i64 %239, %240
  %242 = inttoptr i64 %241 to ptr
  %243 = load i64, ptr %242, align 8
  %244 = shl i64 %243, 3
  %245 = add i64 %244, %238
  %246 = inttoptr i64 %245 to ptr
  %247 = load i64, ptr %246, align 8
  %248 = add nsw i64 %237, 1
  %249 = icmp slt i64 %248, %352
  br i1 %249, label %250, label %356
250:
  %251 = shl i64 %248, 3
  %252 = add i64 %239, %251
  %253 = inttoptr i64 %252 to ptr
  %254 = load i64, ptr %253, align 8
  %255 = shl i64 %254, 3
  %256 = add i64 %255, %238
  %257 = inttoptr i64 %256 to ptr
  %258 = load i64, ptr %257, align 8
  %259 = icmp eq i64 %258, %247
  br i1 %259, label %260, label %356
260:
  %261 = phi i64 [ %264, %263 ], [ %248, %250 ]
  %262 = icmp eq i64 %261, %355
  br i1 %262, label %356, label %263
263:
  %264 = add nsw i64 %261, 1
  %265 = shl i64 %264, 3
  %266 = add i64 %265, %239
  %267 = inttoptr i64 %266 to ptr
  %268 = load i64, ptr %267, align 8
  %269 = shl i64 %268, 3
  %270 = add i64 %269, %238
  %271 = inttoptr i64 %270 to ptr
  %272 = load i64, ptr %271, align 8
  %273 = icmp eq i64 %272, %247
  br i1 %273, label %260, label %356
274:
  %275 = load i64, ptr %227, align 8
  %276 = add i64 %275, %385
  %277 = inttoptr i64 %276 to ptr
  store i64 %375, ptr %277, align 8
  %278 = sub nsw i64 %384, %349
  %279 = add i64 %275, %369
  %280 = inttoptr i64 %279 to ptr
  store i64 %278, ptr %280, align 8
  %281 = load i64, ptr %235, align 8
  %282 = load i64, ptr %18, align 8
  %283 = inttoptr i64 %281 to ptr
  %284 = tail call i64 %283(i64 %35, i64 %275, i64 %282)
  store i64 %278, ptr %277, align 8
  store i64 %375, ptr %280, align 8
  %285 = load i64, ptr %18, align 8
  %286 = load i64, ptr %15, align 8
  %287 = tail call i64 @llvm.smax.i64(i64 %286, i64 0)
  br label %288
288:
  %289 = phi i64 [ 0, %274 ], [ %294, %292 ]
  %290 = phi i64 [ %287, %274 ], [ %293, %292 ]
  %291 = icmp eq i64 %289, %287
  br i1 %291, label %305, label %292
292:
  %293 = add nsw i64 %290, -1
  %294 = add nuw i64 %289, 1
  %295 = shl i64 %289, 3
  %296 = add i64 %295, %35
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = add i64 %295, %285
  %300 = inttoptr i64 %299 to ptr
  %301 = load i64, ptr %300, align 8
  %302 = icmp eq i64 %298, %301
  br i1 %302, label %288, label %303
303:
  %304 = icmp sgt i64 %290, 0
  br i1 %304, label %306, label %305
305:
  store i64 %384, ptr %371, align 8
  br label %308
306:
  %307 = icmp sgt i64 %377, 1
  br i1 %307, label %376, label %308
308:
  %309 = icmp sgt i64 %361, 1
  br i1 %309, label %360, label %310
310:
  %311 = icmp slt i64 %357, %352
  br i1 %311, label %236, label %312
312:
  %313 = icmp eq i64 %344, %231
  br i1 %313, label %390, label %342
314:
  %315 = phi i64 [ 0, %223 ], [ %316, %228 ]
  %316 = add nuw nsw i64 %315, 1
  %317 = shl i64 %315, 3
  %318 = load i64, ptr %225, align 8
  %319 = add i64 %318, %317
  %320 = inttoptr i64 %319 to ptr
  %321 = load i64, ptr %320, align 8
  %322 = add i64 %319, 8
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = sub i64 %324, %321
  %326 = icmp slt i64 %325, 1
  br i1 %326, label %228, label %327
327:
  %328 = phi i64 [ %330, %327 ], [ %325, %314 ]
  %329 = phi i64 [ %331, %327 ], [ %321, %314 ]
  %330 = add nsw i64 %328, -1
  %331 = add i64 %329, 1
  %332 = load i64, ptr %227, align 8
  %333 = load i64, ptr %225, align 8
  %334 = add i64 %333, %317
  %335 = inttoptr i64 %334 to ptr
  %336 = load i64, ptr %335, align 8
  %337 = sub nsw i64 %329, %336
  %338 = shl i64 %329, 3
  %339 = add i64 %332, %338
  %340 = inttoptr i64 %339 to ptr
  store i64 %337, ptr %340, align 8
  %341 = icmp samesign ugt i64 %328, 1
  br i1 %341, label %327, label %228
342:
  %343 = phi i64 [ 0, %233 ], [ %344, %312 ]
  %344 = add nuw nsw i64 %343, 1
  %345 = shl i64 %343, 3
  %346 = load i64, ptr %225, align 8
  %347 = add i64 %346, %345
  %348 = inttoptr i64 %347 to ptr
  %349 = load i64, ptr %348, align 8
  %350 = add i64 %347, 8
  %351 = inttoptr i64 %350 to ptr
  %352 = load i64, ptr %351, align 8
  %353 = icmp slt i64 %349, %352
  br i1 %353, label %354, label %312
354:
  %355 = add nsw i64 %352, -1
  br label %236
356:
  %357 = phi i64 [ %248, %250 ], [ %248, %236 ], [ %264, %263 ], [ %352, %260 ]
  %358 = sub i64 %357, %237
  %359 = icmp slt i64 %358, 1
  br i1 %359, label %310, label %360
360:
  %361 = phi i64 [ %363, %308 ], [ %358, %356 ]
  %362 = phi i64 [ %364, %308 ], [ %237, %356 ]
  %363 = add nsw i64 %361, -1
  %364 = add i64 %362, 1
  %365 = shl i64 %362, 3
  %366 = add i64 %365, %220
  %367 = inttoptr i64 %366 to ptr
  %368 = load i64, ptr %367, align 8
  %369 = shl i64 %368, 3
  %370 = add i64 %369, %219
  %371 = inttoptr i64 %370 to ptr
  store i64 %368, ptr %371, align 8
  %372 = sub i64 %362, %237
  %373 = icmp eq i64 %372, 0
  br i1 %373, label %308, label %374
374:
  %375 = sub nsw i64 %368, %349
  br label %376
376:
  %377 = phi i64 [ %372, %374 ], [ %379, %306 ]
  %378 = phi i64 [ %237, %374 ], [ %380, %306 ]
  %379 = add nsw i64 %377, -1
  %380 = add i64 %378, 1
  %381 = shl i64 %378, 3
  %382 = add i64 %381, %220
  %383 = inttoptr i64 %382 to ptr
  %384 = load i64, ptr %383, align 8
  %385 = shl i64 %384, 3
  %386 = add i64 %385, %219
  %387 = inttoptr i64 %386 to ptr
  %388 = load i64, ptr %387, align 8
  %389 = icmp eq i64 %388, %384
  br i1 %389, label %274, label %306
390:
  %391 = load i64, ptr %218, align 8
  %392 = add i64 %2, 144
  %393 = inttoptr i64 %392 to ptr
  %394 = load i64, ptr %393, align 8
  %395 = load i64, ptr %54, align 8
  %396 = icmp slt i64 %395, 1
  br i1 %396, label %567, label %557
397:
  call fastcc void @1(ptr %9, i64 %2, i64 %35, i64 0, i64 0)
  br label %577
398:
  %399 = phi i64 [ %555, %553 ], [ 0, %570 ]
  %400 = phi i64 [ %554, %553 ], [ 0, %570 ]
  %401 = load i64, ptr %54, align 8
  %402 = load i64, ptr %572, align 8
  %403 = shl i64 %399, 3
  %404 = add i64 %402, %403
  %405 = inttoptr i64 %404 to ptr
  %406 = load i64, ptr %405, align 8
  %407 = load i64, ptr %574, align 8
  %408 = add i64 %407, %403
  %409 = inttoptr i64 %408 to ptr
  %410 = load i64, ptr %409, align 8
  %411 = icmp slt i64 %406, %410
  br i1 %411, label %412, label %424
412:
  store i8 0, ptr %5, align 1
  call fastcc void @3(ptr %5, i64 %2, i64 %399, i64 %406)
  %413 = load i8, ptr %5, align 1
  %414 = icmp eq i8 %413, 0
  br i1 %414, label %424, label %415
415:
  %416 = add nsw i64 %410, -1
  br label %417
417:
  %418 = phi i64 [ %421, %420 ], [ %406, %415 ]
  %419 = icmp eq i64 %418, %416
  br i1 %419, label %424, label %420
420:
  %421 = add nsw i64 %418, 1
  store i8 0, ptr %6, align 1
  call fastcc void @3(ptr %6, i64 %2, i64 %399, i64 %421)
  %422 = load i8, ptr %6, align 1
  %423 = icmp eq i8 %422, 0
  br i1 %423, label %424, label %417
424:
  %425 = phi i64 [ %406, %412 ], [ %406, %398 ], [ %410, %417 ], [ %421, %420 ]
  %426 = add nsw i64 %425, 1
  store i64 %426, ptr %405, align 8
  %427 = load i64, ptr %574, align 8
  %428 = add i64 %427, %403
  %429 = inttoptr i64 %428 to ptr
  %430 = load i64, ptr %429, align 8
  %431 = icmp slt i64 %425, %430
  br i1 %431, label %432, label %544
432:
  %433 = load i64, ptr %77, align 8
  %434 = shl nsw i64 %401, 3
  %435 = mul nsw i64 %434, %399
  %436 = add nsw i64 %433, %435
  %437 = load i64, ptr %165, align 8
  %438 = add nsw i64 %437, %435
  %439 = add nsw i64 %436, %434
  %440 = icmp slt i64 %401, 1
  br i1 %440, label %441, label %443
441:
  %442 = add nsw i64 %438, %434
  br label %481
443:
  %444 = phi i64 [ %445, %443 ], [ 0, %432 ]
  %445 = add nuw nsw i64 %444, 1
  %446 = shl i64 %444, 3
  %447 = add i64 %446, %436
  %448 = inttoptr i64 %447 to ptr
  %449 = load i64, ptr %448, align 8
  %450 = add i64 %446, %439
  %451 = inttoptr i64 %450 to ptr
  store i64 %449, ptr %451, align 8
  %452 = icmp eq i64 %401, %445
  br i1 %452, label %453, label %443
453:
  %454 = add nsw i64 %438, %434
  br label %455
455:
  %456 = phi i64 [ %457, %455 ], [ 0, %453 ]
  %457 = add nuw nsw i64 %456, 1
  %458 = shl i64 %456, 3
  %459 = add i64 %458, %438
  %460 = inttoptr i64 %459 to ptr
  %461 = load i64, ptr %460, align 8
  %462 = add i64 %458, %454
  %463 = inttoptr i64 %462 to ptr
  store i64 %461, ptr %463, align 8
  %464 = icmp eq i64 %401, %457
  br i1 %464, label %465, label %455
465:
  %466 = load i64, ptr %218, align 8
  %467 = load i64, ptr %393, align 8
  %468 = add nuw nsw i64 %399, 1
  %469 = mul nuw nsw i64 %434, %468
  %470 = add nsw i64 %467, %469
  br label %471
471:
  %472 = phi i64 [ %473, %471 ], [ 0, %465 ]
  %473 = add nuw nsw i64 %472, 1
  %474 = shl i64 %472, 3
  %475 = add i64 %474, %466
  %476 = inttoptr i64 %475 to ptr
  %477 = load i64, ptr %476, align 8
  %478 = add i64 %470, %474
  %479 = inttoptr i64 %478 to ptr
  store i64 %477, ptr %479, align 8
  %480 = icmp eq i64 %401, %473
  br i1 %480, label %481, label %471
481:
  %482 = phi i64 [ %442, %441 ], [ %454, %471 ]
  %483 = shl i64 %425, 3
  %484 = add i64 %438, %483
  %485 = inttoptr i64 %484 to ptr
  %486 = load i64, ptr %485, align 8
  %487 = load i64, ptr %576, align 8
  %488 = add i64 %487, %403
  %489 = inttoptr i64 %488 to ptr
  store i64 %486, ptr %489, align 8
  %490 = shl i64 %486, 3
  %491 = add i64 %490, %436
  %492 = inttoptr i64 %491 to ptr
  %493 = load i64, ptr %492, align 8
  %494 = xor i64 %493, -7046029254386353131
  %495 = lshr i64 %494, 32
  %496 = xor i64 %495, %494
  %497 = mul i64 %496, -2960836687051489901
  %498 = lshr i64 %497, 32
  %499 = xor i64 %498, %497
  %500 = mul i64 %499, -2960836687051489901
  %501 = lshr i64 %500, 32
  %502 = xor i64 %501, %500
  %503 = add i64 %490, %439
  %504 = inttoptr i64 %503 to ptr
  store i64 %502, ptr %504, align 8
  store i64 0, ptr %7, align 8
  call fastcc void @0(ptr %7, i64 %2, i64 %439, i64 %482)
  %505 = load i64, ptr %7, align 8
  %506 = load i64, ptr %54, align 8
  %507 = icmp slt i64 %505, %506
  br i1 %507, label %510, label %546
508:
  %509 = load i64, ptr %54, align 8
  br label %510
510:
  %511 = phi i64 [ %509, %508 ], [ %506, %481 ]
  %512 = phi i64 [ %540, %508 ], [ %505, %481 ]
  %513 = load i64, ptr %91, align 8
  %514 = load i64, ptr %94, align 8
  %515 = inttoptr i64 %514 to ptr
  %516 = tail call i64 %515(i64 %35, i64 %439, i64 %513)
  %517 = icmp slt i64 %511, 1
  br i1 %517, label %539, label %518
518:
  %519 = phi i64 [ %520, %518 ], [ 0, %510 ]
  %520 = add nuw nsw i64 %519, 1
  %521 = shl i64 %519, 3
  %522 = add i64 %521, %439
  %523 = inttoptr i64 %522 to ptr
  %524 = load i64, ptr %523, align 8
  %525 = mul i64 %524, -7046029254386353131
  %526 = add i64 %521, %513
  %527 = inttoptr i64 %526 to ptr
  %528 = load i64, ptr %527, align 8
  %529 = add i64 %525, %528
  %530 = lshr i64 %529, 32
  %531 = xor i64 %530, %529
  %532 = mul i64 %531, -2960836687051489901
  %533 = lshr i64 %532, 32
  %534 = xor i64 %533, %532
  %535 = mul i64 %534, -2960836687051489901
  %536 = lshr i64 %535, 32
  %537 = xor i64 %536, %535
  store i64 %537, ptr %523, align 8
  store i64 0, ptr %527, align 8
  %538 = icmp eq i64 %511, %520
  br i1 %538, label %539, label %518
539:
  store i64 0, ptr %4, align 8
  call fastcc void @0(ptr %4, i64 %2, i64 %439, i64 %482)
  %540 = load i64, ptr %4, align 8
  %541 = icmp sgt i64 %540, %512
  %542 = icmp slt i64 %540, %506
  %543 = and i1 %541, %542
  br i1 %543, label %508, label %546
544:
  %545 = add nsw i64 %399, -1
  br label %553
546:
  %547 = add nuw nsw i64 %399, 1
  store i8 0, ptr %10, align 1
  call fastcc void @2(ptr %10, i64 %2, i64 %547)
  %548 = load i8, ptr %10, align 1
  %549 = icmp eq i8 %548, 0
  br i1 %549, label %550, label %553
550:
  store i64 0, ptr %11, align 8
  call fastcc void @1(ptr %11, i64 %2, i64 %35, i64 %547, i64 %400)
  %551 = load i64, ptr %11, align 8
  %552 = add nsw i64 %400, 1
  br label %553
553:
  %554 = phi i64 [ %400, %544 ], [ %552, %550 ], [ %400, %546 ]
  %555 = phi i64 [ %545, %544 ], [ %551, %550 ], [ %547, %546 ]
  %556 = icmp sgt i64 %555, -1
  br i1 %556, label %398, label %577
557:
  %558 = phi i64 [ %559, %557 ], [ 0, %390 ]
  %559 = add nuw nsw i64 %558, 1
  %560 = shl i64 %558, 3
  %561 = add i64 %560, %391
  %562 = inttoptr i64 %561 to ptr
  %563 = load i64, ptr %562, align 8
  %564 = add i64 %560, %394
  %565 = inttoptr i64 %564 to ptr
  store i64 %563, ptr %565, align 8
  %566 = icmp eq i64 %395, %559
  br i1 %566, label %567, label %557
567:
  store i8 0, ptr %8, align 1
  call fastcc void @2(ptr %8, i64 %2, i64 0)
  %568 = load i8, ptr %8, align 1
  %569 = icmp eq i8 %568, 0
  br i1 %569, label %397, label %570
570:
  %571 = add i64 %2, 176
  %572 = inttoptr i64 %571 to ptr
  %573 = add i64 %2, 168
  %574 = inttoptr i64 %573 to ptr
  %575 = add i64 %2, 152
  %576 = inttoptr i64 %575 to ptr
  br label %398
577:
  %578 = add i64 %2, 120
  %579 = inttoptr i64 %578 to ptr
  %580 = load i64, ptr %579, align 8
  %581 = shl nsw i64 %55, 3
  %582 = add nsw i64 %580, %581
  %583 = add i64 %2, 80
  %584 = inttoptr i64 %583 to ptr
  %585 = load i64, ptr %584, align 8
  %586 = icmp slt i64 %55, 1
  br i1 %586, label %751, label %741
587:
  %588 = phi ptr [ %63, %66 ], [ %165, %213 ]
  %589 = load i64, ptr %588, align 8
  %590 = load i64, ptr %37, align 8
  %591 = icmp slt i64 %590, 1
  br i1 %591, label %645, label %592
592:
  %593 = add i64 %2, 64
  %594 = inttoptr i64 %593 to ptr
  %595 = add i64 %2, 80
  %596 = inttoptr i64 %595 to ptr
  br label %600
597:
  %598 = phi i64 [ %601, %600 ], [ %631, %614 ]
  %599 = icmp eq i64 %603, %590
  br i1 %599, label %633, label %600
600:
  %601 = phi i64 [ 0, %592 ], [ %598, %597 ]
  %602 = phi i64 [ 0, %592 ], [ %603, %597 ]
  %603 = add nuw nsw i64 %602, 1
  %604 = shl i64 %602, 3
  %605 = load i64, ptr %594, align 8
  %606 = add i64 %605, %604
  %607 = inttoptr i64 %606 to ptr
  %608 = load i64, ptr %607, align 8
  %609 = add i64 %606, 8
  %610 = inttoptr i64 %609 to ptr
  %611 = load i64, ptr %610, align 8
  %612 = sub i64 %611, %608
  %613 = icmp slt i64 %612, 1
  br i1 %613, label %597, label %614
614:
  %615 = phi i64 [ %631, %614 ], [ %601, %600 ]
  %616 = phi i64 [ %618, %614 ], [ %612, %600 ]
  %617 = phi i64 [ %619, %614 ], [ %608, %600 ]
  %618 = add nsw i64 %616, -1
  %619 = add i64 %617, 1
  %620 = load i64, ptr %596, align 8
  %621 = shl i64 %617, 3
  %622 = add i64 %621, %589
  %623 = inttoptr i64 %622 to ptr
  %624 = load i64, ptr %623, align 8
  %625 = sub nsw i64 %617, %608
  %626 = shl i64 %624, 3
  %627 = add i64 %626, %620
  %628 = inttoptr i64 %627 to ptr
  store i64 %625, ptr %628, align 8
  %629 = load i64, ptr %623, align 8
  %630 = xor i64 %629, %617
  %631 = or i64 %630, %615
  %632 = icmp samesign ugt i64 %616, 1
  br i1 %632, label %614, label %597
633:
  %634 = phi i64 [ %687, %700 ], [ %598, %597 ]
  %635 = icmp eq i64 %634, 0
  br i1 %635, label %645, label %636
636:
  %637 = add i64 %2, 32
  %638 = inttoptr i64 %637 to ptr
  %639 = load i64, ptr %638, align 8
  %640 = add i64 %2, 80
  %641 = inttoptr i64 %640 to ptr
  %642 = load i64, ptr %641, align 8
  %643 = inttoptr i64 %639 to ptr
  %644 = tail call i64 %643(i64 %35, i64 %642, i64 %19)
  br label %645
645:
  %646 = phi i64 [ %19, %636 ], [ %35, %633 ], [ %35, %587 ], [ %35, %676 ]
  %647 = icmp ne i64 %646, %1
  %648 = icmp sgt i64 %16, 0
  %649 = select i1 %647, i1 %648, i1 false
  br i1 %649, label %650, label %768
650:
  %651 = phi i64 [ %652, %650 ], [ 0, %645 ]
  %652 = add nuw nsw i64 %651, 1
  %653 = shl i64 %651, 3
  %654 = add i64 %653, %646
  %655 = inttoptr i64 %654 to ptr
  %656 = load i64, ptr %655, align 8
  %657 = add i64 %653, %1
  %658 = inttoptr i64 %657 to ptr
  store i64 %656, ptr %658, align 8
  %659 = icmp eq i64 %16, %652
  br i1 %659, label %768, label %650
660:
  %661 = phi i64 [ %662, %660 ], [ 0, %60 ]
  %662 = add nuw nsw i64 %661, 1
  %663 = load i64, ptr %63, align 8
  %664 = shl i64 %661, 3
  %665 = add i64 %663, %664
  %666 = inttoptr i64 %665 to ptr
  store i64 %661, ptr %666, align 8
  %667 = icmp eq i64 %662, %55
  br i1 %667, label %64, label %660
668:
  %669 = load i64, ptr %54, align 8
  %670 = icmp sgt i64 %669, 12
  %671 = load i64, ptr %77, align 8
  br i1 %670, label %672, label %676
672:
  %673 = add i64 %2, 136
  %674 = inttoptr i64 %673 to ptr
  %675 = load i64, ptr %674, align 8
  br label %158
676:
  %677 = add i64 %2, 80
  %678 = inttoptr i64 %677 to ptr
  %679 = load i64, ptr %678, align 8
  %680 = load i64, ptr %37, align 8
  %681 = icmp slt i64 %680, 1
  br i1 %681, label %645, label %682
682:
  %683 = add i64 %2, 64
  %684 = inttoptr i64 %683 to ptr
  br label %702
685:
  %686 = phi i64 [ %704, %702 ], [ %698, %689 ]
  %687 = phi i64 [ %703, %702 ], [ %696, %689 ]
  %688 = icmp eq i64 %706, %680
  br i1 %688, label %700, label %702
689:
  %690 = add nsw i64 %722, -1
  %691 = add i64 %721, 1
  %692 = add i64 %723, %679
  %693 = inttoptr i64 %692 to ptr
  store i64 %739, ptr %693, align 8
  %694 = sub nsw i64 %721, %711
  %695 = xor i64 %739, %694
  %696 = or i64 %695, %719
  %697 = add i64 %694, %720
  %698 = sub i64 %697, %739
  %699 = icmp sgt i64 %722, 1
  br i1 %699, label %718, label %685
700:
  %701 = icmp eq i64 %686, 0
  br i1 %701, label %633, label %151
702:
  %703 = phi i64 [ 0, %682 ], [ %687, %685 ]
  %704 = phi i64 [ 0, %682 ], [ %686, %685 ]
  %705 = phi i64 [ 0, %682 ], [ %706, %685 ]
  %706 = add nuw nsw i64 %705, 1
  %707 = shl i64 %705, 3
  %708 = load i64, ptr %684, align 8
  %709 = add i64 %708, %707
  %710 = inttoptr i64 %709 to ptr
  %711 = load i64, ptr %710, align 8
  %712 = add i64 %709, 8
  %713 = inttoptr i64 %712 to ptr
  %714 = load i64, ptr %713, align 8
  %715 = sub i64 %714, %711
  %716 = tail call i64 @llvm.smax.i64(i64 %715, i64 0)
  %717 = icmp slt i64 %715, 1
  br i1 %717, label %685, label %718
718:
  %719 = phi i64 [ %696, %689 ], [ %703, %702 ]
  %720 = phi i64 [ %698, %689 ], [ %704, %702 ]
  %721 = phi i64 [ %691, %689 ], [ %711, %702 ]
  %722 = phi i64 [ %690, %689 ], [ %716, %702 ]
  %723 = shl i64 %721, 3
  %724 = add i64 %723, %671
  %725 = inttoptr i64 %724 to ptr
  %726 = load i64, ptr %725, align 8
  br label %727
727:
  %728 = phi i64 [ 0, %718 ], [ %739, %727 ]
  %729 = phi i64 [ %716, %718 ], [ %731, %727 ]
  %730 = phi i64 [ %711, %718 ], [ %732, %727 ]
  %731 = add nsw i64 %729, -1
  %732 = add i64 %730, 1
  %733 = shl i64 %730, 3
  %734 = add i64 %733, %671
  %735 = inttoptr i64 %734 to ptr
  %736 = load i64, ptr %735, align 8
  %737 = icmp ult i64 %736, %726
  %738 = zext i1 %737 to i64
  %739 = add nuw nsw i64 %728, %738
  %740 = icmp sgt i64 %729, 1
  br i1 %740, label %727, label %689
741:
  %742 = phi i64 [ %743, %741 ], [ 0, %577 ]
  %743 = add nuw nsw i64 %742, 1
  %744 = shl i64 %742, 3
  %745 = add i64 %582, %744
  %746 = inttoptr i64 %745 to ptr
  %747 = load i64, ptr %746, align 8
  %748 = add i64 %744, %585
  %749 = inttoptr i64 %748 to ptr
  store i64 %747, ptr %749, align 8
  %750 = icmp eq i64 %55, %743
  br i1 %750, label %751, label %741
751:
  %752 = add i64 %2, 112
  %753 = inttoptr i64 %752 to ptr
  %754 = load i64, ptr %753, align 8
  %755 = shl nsw i64 %16, 3
  %756 = add nsw i64 %754, %755
  %757 = icmp slt i64 %16, 1
  br i1 %757, label %768, label %758
758:
  %759 = phi i64 [ %760, %758 ], [ 0, %751 ]
  %760 = add nuw nsw i64 %759, 1
  %761 = shl i64 %759, 3
  %762 = add i64 %756, %761
  %763 = inttoptr i64 %762 to ptr
  %764 = load i64, ptr %763, align 8
  %765 = add i64 %761, %1
  %766 = inttoptr i64 %765 to ptr
  store i64 %764, ptr %766, align 8
  %767 = icmp eq i64 %16, %760
  br i1 %767, label %768, label %758
768:
  ret i64 0
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
