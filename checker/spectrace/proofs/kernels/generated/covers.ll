; made from d9671f2fefdce3c9fb813b058949eb9605dc0cb2ab5862df802c9f9cd5e4c277
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define i64 @is_violated(ptr %0, i64 %1, i64 %2, ptr %3, i64 %4, ptr %5, i64 %6, i64 %7, ptr %8, i64 %9, i64 %10) nounwind {
  %12 = icmp slt i64 %6, 1
  br i1 %12, label %208, label %13
13:
  %14 = ptrtoint ptr %5 to i64
  %15 = ptrtoint ptr %0 to i64
  %16 = ptrtoint ptr %3 to i64
  %17 = ptrtoint ptr %8 to i64
  %18 = icmp slt i64 %4, 1
  %19 = add i64 %17, 64
  %20 = icmp slt i64 %1, 1
  %21 = add i64 %17, 192
  %22 = add i64 %17, 128
  %23 = icmp eq i64 %10, 0
  %24 = add i64 %17, 256
  %25 = inttoptr i64 %24 to ptr
  %26 = icmp sgt i64 %4, 0
  br label %29
27:
  %28 = icmp eq i64 %31, %6
  br i1 %28, label %208, label %29
29:
  %30 = phi i64 [ 0, %13 ], [ %31, %27 ]
  %31 = add nuw nsw i64 %30, 1
  %32 = shl nsw i64 %30, 5
  %33 = add nsw i64 %32, %14
  br i1 %18, label %34, label %128
34:
  %35 = add i64 %33, 24
  %36 = inttoptr i64 %35 to ptr
  br i1 %20, label %39, label %137
37:
  %38 = icmp eq i64 %1, %139
  br i1 %38, label %39, label %137
39:
  %40 = add i64 %33, 8
  %41 = inttoptr i64 %40 to ptr
  %42 = add i64 %33, 16
  %43 = inttoptr i64 %42 to ptr
  %44 = inttoptr i64 %33 to ptr
  br label %45
45:
  br i1 %20, label %87, label %174
46:
  %47 = phi i64 [ 0, %174 ], [ %85, %65 ]
  %48 = load i64, ptr %43, align 8
  %49 = inttoptr i64 %178 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = shl i64 %50, 3
  %52 = add i64 %51, %48
  %53 = inttoptr i64 %52 to ptr
  %54 = load i64, ptr %53, align 8
  %55 = add nsw i64 %54, %47
  %56 = load i64, ptr %44, align 8
  %57 = shl nsw i64 %55, 3
  %58 = load i64, ptr %41, align 8
  %59 = mul nsw i64 %57, %58
  %60 = add nsw i64 %59, %56
  %61 = shl i64 %175, 3
  %62 = add i64 %61, %22
  %63 = inttoptr i64 %62 to ptr
  store i64 %60, ptr %63, align 8
  %64 = icmp eq i64 %1, %176
  br i1 %64, label %87, label %174
65:
  %66 = phi i64 [ 0, %183 ], [ %85, %65 ]
  %67 = phi i64 [ 0, %183 ], [ %68, %65 ]
  %68 = add nuw nsw i64 %67, 1
  %69 = shl i64 %67, 3
  %70 = add i64 %184, %69
  %71 = inttoptr i64 %70 to ptr
  %72 = load i64, ptr %71, align 8
  %73 = shl i64 %72, 3
  %74 = add i64 %73, %16
  %75 = inttoptr i64 %74 to ptr
  %76 = load i64, ptr %75, align 8
  %77 = shl i64 %76, 3
  %78 = add i64 %77, %185
  %79 = inttoptr i64 %78 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = mul nsw i64 %80, %66
  %82 = add i64 %73, %17
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = add nsw i64 %81, %84
  %86 = icmp eq i64 %68, %181
  br i1 %86, label %46, label %65
87:
  %88 = load i64, ptr %41, align 8
  %89 = icmp slt i64 %88, 1
  br i1 %89, label %104, label %186
90:
  %91 = icmp eq i64 %206, 0
  br i1 %91, label %100, label %92
92:
  %93 = phi i64 [ %206, %90 ], [ -1, %186 ]
  br i1 %23, label %208, label %94
94:
  %95 = shl i64 %187, 3
  %96 = add i64 %95, %10
  %97 = inttoptr i64 %96 to ptr
  %98 = load i64, ptr %97, align 8
  %99 = or i64 %98, %93
  store i64 %99, ptr %97, align 8
  br label %100
100:
  %101 = icmp eq i64 %88, %188
  br i1 %101, label %102, label %186
102:
  %103 = load i64, ptr %41, align 8
  br label %104
104:
  %105 = phi i64 [ %103, %102 ], [ %88, %87 ]
  %106 = load i64, ptr %25, align 8
  %107 = add nsw i64 %105, 4
  %108 = mul nsw i64 %107, %1
  %109 = add nsw i64 %108, %106
  store i64 %109, ptr %25, align 8
  br i1 %26, label %110, label %125
110:
  %111 = phi i64 [ %123, %122 ], [ 0, %104 ]
  %112 = shl i64 %111, 3
  %113 = add i64 %112, %17
  %114 = inttoptr i64 %113 to ptr
  %115 = load i64, ptr %114, align 8
  %116 = add nsw i64 %115, 1
  %117 = add i64 %112, %19
  %118 = inttoptr i64 %117 to ptr
  %119 = load i64, ptr %118, align 8
  %120 = icmp slt i64 %116, %119
  br i1 %120, label %121, label %122
121:
  store i64 %116, ptr %114, align 8
  br label %125
122:
  store i64 0, ptr %114, align 8
  %123 = add nuw nsw i64 %111, 1
  %124 = icmp eq i64 %123, %4
  br i1 %124, label %27, label %110
125:
  %126 = phi i64 [ %111, %121 ], [ 0, %104 ]
  %127 = icmp eq i64 %126, %4
  br i1 %127, label %27, label %45
128:
  %129 = phi i64 [ %130, %128 ], [ 0, %29 ]
  %130 = add nuw nsw i64 %129, 1
  %131 = shl i64 %129, 3
  %132 = add i64 %131, %17
  %133 = inttoptr i64 %132 to ptr
  store i64 0, ptr %133, align 8
  %134 = add i64 %131, %19
  %135 = inttoptr i64 %134 to ptr
  store i64 1, ptr %135, align 8
  %136 = icmp eq i64 %130, %4
  br i1 %136, label %34, label %128
137:
  %138 = phi i64 [ %139, %37 ], [ 0, %34 ]
  %139 = add nuw nsw i64 %138, 1
  %140 = mul nuw nsw i64 %138, 72
  %141 = add nsw i64 %140, %15
  %142 = add i64 %141, 8
  %143 = inttoptr i64 %142 to ptr
  %144 = load i64, ptr %143, align 8
  %145 = sub i64 0, %144
  %146 = shl i64 %138, 3
  %147 = add i64 %146, %21
  %148 = inttoptr i64 %147 to ptr
  store i64 %145, ptr %148, align 8
  %149 = add i64 %141, 16
  %150 = inttoptr i64 %149 to ptr
  %151 = load i64, ptr %150, align 8
  %152 = icmp slt i64 %151, 1
  br i1 %152, label %37, label %153
153:
  %154 = add i64 %141, 24
  br label %155
155:
  %156 = phi i64 [ 0, %153 ], [ %157, %155 ]
  %157 = add nuw nsw i64 %156, 1
  %158 = shl i64 %156, 3
  %159 = add i64 %154, %158
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = load i64, ptr %36, align 8
  %163 = shl i64 %161, 3
  %164 = add i64 %163, %16
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = shl i64 %166, 3
  %168 = add i64 %167, %162
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = add i64 %163, %19
  %172 = inttoptr i64 %171 to ptr
  store i64 %170, ptr %172, align 8
  %173 = icmp eq i64 %157, %151
  br i1 %173, label %37, label %155
174:
  %175 = phi i64 [ %176, %46 ], [ 0, %45 ]
  %176 = add nuw nsw i64 %175, 1
  %177 = mul nuw nsw i64 %175, 72
  %178 = add nsw i64 %177, %15
  %179 = add i64 %178, 16
  %180 = inttoptr i64 %179 to ptr
  %181 = load i64, ptr %180, align 8
  %182 = icmp slt i64 %181, 1
  br i1 %182, label %46, label %183
183:
  %184 = add i64 %178, 24
  %185 = load i64, ptr %36, align 8
  br label %65
186:
  %187 = phi i64 [ %188, %100 ], [ 0, %87 ]
  %188 = add nuw nsw i64 %187, 1
  br i1 %20, label %92, label %189
189:
  %190 = shl i64 %187, 3
  br label %191
191:
  %192 = phi i64 [ -1, %189 ], [ %206, %191 ]
  %193 = phi i64 [ 0, %189 ], [ %194, %191 ]
  %194 = add nuw nsw i64 %193, 1
  %195 = shl i64 %193, 3
  %196 = add i64 %195, %22
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = add i64 %198, %190
  %200 = inttoptr i64 %199 to ptr
  %201 = load i64, ptr %200, align 8
  %202 = add i64 %195, %21
  %203 = inttoptr i64 %202 to ptr
  %204 = load i64, ptr %203, align 8
  %205 = xor i64 %204, %201
  %206 = and i64 %205, %192
  %207 = icmp eq i64 %1, %194
  br i1 %207, label %90, label %191
208:
  %209 = phi i64 [ 0, %11 ], [ 1, %92 ], [ 0, %27 ]
  ret i64 %209
}
define noundef i64 @fill_rows(ptr %0, i64 %1, i64 %2, ptr %3, i64 %4, ptr %5, i64 %6, ptr %7, i64 %8, i64 %9, ptr %10, i64 %11, i64 %12) nounwind {
  %14 = icmp slt i64 %11, 1
  br i1 %14, label %114, label %15
15:
  %16 = ptrtoint ptr %10 to i64
  %17 = shl nsw i64 %12, 3
  %18 = ptrtoint ptr %7 to i64
  %19 = shl nsw i64 %9, 3
  %20 = ptrtoint ptr %0 to i64
  %21 = ptrtoint ptr %3 to i64
  %22 = ptrtoint ptr %5 to i64
  %23 = add nsw i64 %1, 63
  %24 = ashr i64 %23, 6
  %25 = icmp slt i64 %24, 1
  %26 = icmp slt i64 %1, 1
  %27 = add i64 %22, 24
  %28 = inttoptr i64 %27 to ptr
  %29 = add i64 %22, 16
  %30 = inttoptr i64 %29 to ptr
  %31 = add i64 %22, 8
  %32 = inttoptr i64 %31 to ptr
  br label %33
33:
  %34 = phi i64 [ 0, %15 ], [ %35, %112 ]
  %35 = add nuw nsw i64 %34, 1
  %36 = mul nsw i64 %17, %34
  %37 = add nsw i64 %36, %16
  %38 = mul nsw i64 %19, %34
  %39 = add nsw i64 %38, %18
  br i1 %25, label %40, label %93
40:
  br i1 %26, label %112, label %100
41:
  %42 = phi i64 [ 0, %100 ], [ %80, %60 ]
  %43 = load i64, ptr %30, align 8
  %44 = inttoptr i64 %104 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = shl i64 %45, 3
  %47 = add i64 %46, %43
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = add nsw i64 %49, %42
  %51 = load i64, ptr %5, align 8
  %52 = shl nsw i64 %50, 3
  %53 = load i64, ptr %32, align 8
  %54 = mul nsw i64 %52, %53
  %55 = add nsw i64 %54, %51
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = and i64 %57, 1
  %59 = icmp eq i64 %58, 0
  br i1 %59, label %91, label %82
60:
  %61 = phi i64 [ 0, %109 ], [ %80, %60 ]
  %62 = phi i64 [ 0, %109 ], [ %63, %60 ]
  %63 = add nuw nsw i64 %62, 1
  %64 = shl i64 %62, 3
  %65 = add i64 %110, %64
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = shl i64 %67, 3
  %69 = add i64 %68, %21
  %70 = inttoptr i64 %69 to ptr
  %71 = load i64, ptr %70, align 8
  %72 = shl i64 %71, 3
  %73 = add i64 %72, %111
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = mul nsw i64 %75, %61
  %77 = add i64 %39, %68
  %78 = inttoptr i64 %77 to ptr
  %79 = load i64, ptr %78, align 8
  %80 = add nsw i64 %76, %79
  %81 = icmp eq i64 %63, %107
  br i1 %81, label %41, label %60
82:
  %83 = lshr i64 %101, 3
  %84 = and i64 %83, 1152921504606846968
  %85 = add i64 %84, %37
  %86 = inttoptr i64 %85 to ptr
  %87 = load i64, ptr %86, align 8
  %88 = and i64 %101, 63
  %89 = shl nuw i64 1, %88
  %90 = or i64 %87, %89
  store i64 %90, ptr %86, align 8
  br label %91
91:
  %92 = icmp eq i64 %102, %1
  br i1 %92, label %112, label %100
93:
  %94 = phi i64 [ %95, %93 ], [ 0, %33 ]
  %95 = add nuw nsw i64 %94, 1
  %96 = shl i64 %94, 3
  %97 = add i64 %96, %37
  %98 = inttoptr i64 %97 to ptr
  store i64 0, ptr %98, align 8
  %99 = icmp eq i64 %24, %95
  br i1 %99, label %40, label %93
100:
  %101 = phi i64 [ %102, %91 ], [ 0, %40 ]
  %102 = add nuw nsw i64 %101, 1
  %103 = mul nuw nsw i64 %101, 72
  %104 = add nsw i64 %103, %20
  %105 = add i64 %104, 16
  %106 = inttoptr i64 %105 to ptr
  %107 = load i64, ptr %106, align 8
  %108 = icmp slt i64 %107, 1
  br i1 %108, label %41, label %109
109:
  %110 = add i64 %104, 24
  %111 = load i64, ptr %28, align 8
  br label %60
112:
  %113 = icmp eq i64 %35, %11
  br i1 %113, label %114, label %33
114:
  ret i64 0
}
declare i64 @llvm.ctpop.i64(i64)
define i64 @find_covers(ptr %0, i64 %1, ptr %2, i64 %3, ptr %4, i64 %5, i64 %6, ptr %7, i64 %8, ptr readonly %9, i64 %10, i64 %11, ptr %12, i64 %13, i64 %14, ptr %15, i64 %16, i64 %17, ptr %18, i64 %19, i64 %20, ptr %21, i64 %22, i64 %23, ptr %24, i64 %25, i64 %26, ptr writeonly %27, i64 %28, i64 %29, ptr %30, i64 %31) nounwind {
  %33 = ptrtoint ptr %30 to i64
  %34 = ptrtoint ptr %2 to i64
  %35 = getelementptr i8, ptr %0, i64 16
  %36 = load i64, ptr %35, align 8
  %37 = getelementptr i8, ptr %0, i64 8
  %38 = load i64, ptr %37, align 8
  %39 = ptrtoint ptr %24 to i64
  %40 = shl nsw i64 %17, 3
  %41 = add nsw i64 %36, 1
  %42 = mul nsw i64 %41, %40
  %43 = add nsw i64 %42, %39
  %44 = add nsw i64 %43, %42
  %45 = add nsw i64 %38, 1
  %46 = mul nsw i64 %45, %17
  %47 = icmp slt i64 %46, 1
  br i1 %47, label %48, label %682
48:
  %49 = icmp sgt i64 %5, 0
  br i1 %49, label %689, label %52
50:
  %51 = icmp eq i64 %5, %691
  br i1 %51, label %52, label %689
52:
  %53 = icmp sgt i64 %17, 0
  %54 = tail call i64 @llvm.smax.i64(i64 %17, i64 0)
  br i1 %53, label %721, label %55
55:
  %56 = load i64, ptr %0, align 8
  %57 = add nsw i64 %56, 63
  %58 = ashr i64 %57, 6
  %59 = icmp slt i64 %58, 1
  br i1 %59, label %60, label %728
60:
  %61 = add i64 %33, 328
  %62 = inttoptr i64 %61 to ptr
  store i64 0, ptr %62, align 8
  %63 = add i64 %33, 256
  %64 = inttoptr i64 %63 to ptr
  store i64 0, ptr %64, align 8
  %65 = load i64, ptr %0, align 8
  %66 = icmp eq i64 %65, 0
  %67 = ptrtoint ptr %21 to i64
  %68 = shl nsw i64 %23, 3
  %69 = ptrtoint ptr %15 to i64
  %70 = ptrtoint ptr %4 to i64
  %71 = ptrtoint ptr %7 to i64
  %72 = ptrtoint ptr %12 to i64
  %73 = add nsw i64 %33, 400
  %74 = add i64 %33, 264
  %75 = add i64 %33, 408
  %76 = tail call i64 @llvm.smax.i64(i64 %13, i64 0)
  %77 = icmp slt i64 %8, 1
  %78 = add i64 %33, 64
  %79 = add i64 %33, 192
  %80 = add i64 %33, 128
  %81 = icmp sgt i64 %8, 0
  %82 = add nsw i64 %5, 63
  %83 = ashr i64 %82, 6
  %84 = icmp slt i64 %83, 1
  %85 = getelementptr i8, ptr %0, i64 32
  %86 = icmp slt i64 %17, 1
  %87 = add nsw i64 %36, -1
  %88 = shl i64 %17, 2
  %89 = shl nsw i64 %17, 1
  %90 = getelementptr i8, ptr %0, i64 24
  %91 = ptrtoint ptr %18 to i64
  %92 = shl nsw i64 %20, 3
  %93 = add i64 %33, 336
  br label %94
94:
  %95 = phi i64 [ 0, %60 ], [ %672, %671 ]
  %96 = phi i1 [ true, %60 ], [ %673, %671 ]
  %97 = phi i1 [ %66, %60 ], [ %674, %671 ]
  %98 = mul nsw i64 %68, %95
  %99 = add nsw i64 %98, %67
  %100 = mul nsw i64 %95, %40
  %101 = add nsw i64 %100, %43
  %102 = xor i1 %96, true
  %103 = select i1 %96, i1 %97, i1 false
  %104 = select i1 %102, i1 %97, i1 false
  br i1 %103, label %105, label %454
105:
  %106 = load i64, ptr %0, align 8
  %107 = icmp eq i64 %106, %16
  br i1 %107, label %853, label %111
108:
  %109 = phi i64 [ %678, %675 ], [ 0, %809 ]
  %110 = phi i64 [ 0, %675 ], [ 2, %809 ]
  store i64 %109, ptr %90, align 8
  br label %853
111:
  %112 = mul nsw i64 %106, %40
  %113 = add nsw i64 %112, %69
  %114 = icmp eq i64 %95, 0
  br i1 %114, label %115, label %203
115:
  br label %116
116:
  %117 = phi i64 [ %240, %412 ], [ 0, %115 ]
  %118 = icmp eq i64 %117, %76
  br i1 %118, label %415, label %239
119:
  br i1 %84, label %120, label %184
120:
  br i1 %49, label %126, label %121
121:
  %122 = load i64, ptr %0, align 8
  %123 = add nsw i64 %122, 1
  store i64 %123, ptr %0, align 8
  %124 = and i64 %106, 63
  %125 = ashr i64 %106, 6
  br label %436
126:
  %127 = and i64 %413, 63
  %128 = lshr i64 %413, 3
  %129 = and i64 %128, 1152921504606846968
  %130 = shl nuw i64 1, %127
  br label %191
131:
  %132 = phi i64 [ 0, %191 ], [ %171, %151 ]
  %133 = load i64, ptr %252, align 8
  %134 = inttoptr i64 %195 to ptr
  %135 = load i64, ptr %134, align 8
  %136 = shl i64 %135, 3
  %137 = add i64 %136, %133
  %138 = inttoptr i64 %137 to ptr
  %139 = load i64, ptr %138, align 8
  %140 = add nsw i64 %139, %132
  %141 = load i64, ptr %253, align 8
  %142 = shl nsw i64 %140, 3
  %143 = load i64, ptr %250, align 8
  %144 = mul nsw i64 %142, %143
  %145 = add i64 %141, %129
  %146 = add i64 %145, %144
  %147 = inttoptr i64 %146 to ptr
  %148 = load i64, ptr %147, align 8
  %149 = and i64 %148, %130
  %150 = icmp eq i64 %149, 0
  br i1 %150, label %182, label %173
151:
  %152 = phi i64 [ 0, %200 ], [ %171, %151 ]
  %153 = phi i64 [ 0, %200 ], [ %154, %151 ]
  %154 = add nuw nsw i64 %153, 1
  %155 = shl i64 %153, 3
  %156 = add i64 %201, %155
  %157 = inttoptr i64 %156 to ptr
  %158 = load i64, ptr %157, align 8
  %159 = shl i64 %158, 3
  %160 = add i64 %159, %71
  %161 = inttoptr i64 %160 to ptr
  %162 = load i64, ptr %161, align 8
  %163 = shl i64 %162, 3
  %164 = add i64 %163, %202
  %165 = inttoptr i64 %164 to ptr
  %166 = load i64, ptr %165, align 8
  %167 = mul nsw i64 %166, %152
  %168 = add i64 %159, %33
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = add nsw i64 %167, %170
  %172 = icmp eq i64 %154, %198
  br i1 %172, label %131, label %151
173:
  %174 = lshr i64 %192, 3
  %175 = and i64 %174, 1152921504606846968
  %176 = add i64 %175, %113
  %177 = inttoptr i64 %176 to ptr
  %178 = load i64, ptr %177, align 8
  %179 = and i64 %192, 63
  %180 = shl nuw i64 1, %179
  %181 = or i64 %178, %180
  store i64 %181, ptr %177, align 8
  br label %182
182:
  %183 = icmp eq i64 %193, %5
  br i1 %183, label %427, label %191
184:
  %185 = phi i64 [ %186, %184 ], [ 0, %119 ]
  %186 = add nuw nsw i64 %185, 1
  %187 = shl i64 %185, 3
  %188 = add i64 %187, %113
  %189 = inttoptr i64 %188 to ptr
  store i64 0, ptr %189, align 8
  %190 = icmp eq i64 %83, %186
  br i1 %190, label %120, label %184
191:
  %192 = phi i64 [ 0, %126 ], [ %193, %182 ]
  %193 = add nuw nsw i64 %192, 1
  %194 = mul nuw nsw i64 %192, 72
  %195 = add nsw i64 %194, %70
  %196 = add i64 %195, 16
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = icmp slt i64 %198, 1
  br i1 %199, label %131, label %200
200:
  %201 = add i64 %195, 24
  %202 = load i64, ptr %245, align 8
  br label %151
203:
  %204 = phi i64 [ %225, %224 ], [ 0, %111 ]
  %205 = shl i64 %204, 3
  %206 = add i64 %205, %74
  %207 = inttoptr i64 %206 to ptr
  %208 = load i64, ptr %207, align 8
  %209 = mul nsw i64 %208, 9
  %210 = mul nuw nsw i64 %204, 9
  br label %211
211:
  %212 = phi i64 [ 0, %203 ], [ %213, %211 ]
  %213 = add nuw nsw i64 %212, 1
  %214 = add nsw i64 %212, %209
  %215 = shl i64 %214, 3
  %216 = add i64 %215, %70
  %217 = inttoptr i64 %216 to ptr
  %218 = load i64, ptr %217, align 8
  %219 = add nuw nsw i64 %212, %210
  %220 = shl i64 %219, 3
  %221 = add i64 %220, %73
  %222 = inttoptr i64 %221 to ptr
  store i64 %218, ptr %222, align 8
  %223 = icmp eq i64 %213, 9
  br i1 %223, label %224, label %211
224:
  %225 = add nuw nsw i64 %204, 1
  %226 = and i64 %208, 63
  %227 = ashr i64 %208, 3
  %228 = and i64 %227, -8
  %229 = add i64 %228, %34
  %230 = inttoptr i64 %229 to ptr
  %231 = load i64, ptr %230, align 8
  %232 = lshr i64 %231, %226
  %233 = and i64 %232, 1
  %234 = xor i64 %233, 1
  %235 = mul i64 %204, 72
  %236 = add i64 %75, %235
  %237 = inttoptr i64 %236 to ptr
  store i64 %234, ptr %237, align 8
  %238 = icmp eq i64 %225, %95
  br i1 %238, label %115, label %203
239:
  %240 = add nuw i64 %117, 1
  %241 = shl nsw i64 %117, 5
  %242 = add nsw i64 %241, %72
  br i1 %77, label %243, label %333
243:
  %244 = add i64 %242, 24
  %245 = inttoptr i64 %244 to ptr
  br i1 %114, label %248, label %342
246:
  %247 = icmp eq i64 %95, %344
  br i1 %247, label %248, label %342
248:
  %249 = add i64 %242, 8
  %250 = inttoptr i64 %249 to ptr
  %251 = add i64 %242, 16
  %252 = inttoptr i64 %251 to ptr
  %253 = inttoptr i64 %242 to ptr
  br label %254
254:
  br i1 %114, label %296, label %379
255:
  %256 = phi i64 [ 0, %379 ], [ %294, %274 ]
  %257 = load i64, ptr %252, align 8
  %258 = inttoptr i64 %383 to ptr
  %259 = load i64, ptr %258, align 8
  %260 = shl i64 %259, 3
  %261 = add i64 %260, %257
  %262 = inttoptr i64 %261 to ptr
  %263 = load i64, ptr %262, align 8
  %264 = add nsw i64 %263, %256
  %265 = load i64, ptr %253, align 8
  %266 = shl nsw i64 %264, 3
  %267 = load i64, ptr %250, align 8
  %268 = mul nsw i64 %266, %267
  %269 = add nsw i64 %268, %265
  %270 = shl i64 %380, 3
  %271 = add i64 %270, %80
  %272 = inttoptr i64 %271 to ptr
  store i64 %269, ptr %272, align 8
  %273 = icmp eq i64 %95, %381
  br i1 %273, label %296, label %379
274:
  %275 = phi i64 [ 0, %388 ], [ %294, %274 ]
  %276 = phi i64 [ 0, %388 ], [ %277, %274 ]
  %277 = add nuw nsw i64 %276, 1
  %278 = shl i64 %276, 3
  %279 = add i64 %389, %278
  %280 = inttoptr i64 %279 to ptr
  %281 = load i64, ptr %280, align 8
  %282 = shl i64 %281, 3
  %283 = add i64 %282, %71
  %284 = inttoptr i64 %283 to ptr
  %285 = load i64, ptr %284, align 8
  %286 = shl i64 %285, 3
  %287 = add i64 %286, %390
  %288 = inttoptr i64 %287 to ptr
  %289 = load i64, ptr %288, align 8
  %290 = mul nsw i64 %289, %275
  %291 = add i64 %282, %33
  %292 = inttoptr i64 %291 to ptr
  %293 = load i64, ptr %292, align 8
  %294 = add nsw i64 %290, %293
  %295 = icmp eq i64 %277, %386
  br i1 %295, label %255, label %274
296:
  %297 = load i64, ptr %250, align 8
  %298 = tail call i64 @llvm.smax.i64(i64 %297, i64 0)
  br label %299
299:
  %300 = phi i64 [ 0, %296 ], [ %392, %302 ]
  %301 = icmp eq i64 %300, %298
  br i1 %301, label %310, label %391
302:
  %303 = icmp eq i64 %410, 0
  br i1 %303, label %299, label %304
304:
  %305 = phi i64 [ 0, %391 ], [ %300, %302 ]
  %306 = phi i64 [ -1, %391 ], [ %410, %302 ]
  %307 = shl nsw i64 %305, 6
  %308 = tail call i64 @llvm.cttz.i64(i64 %306, i1 true)
  %309 = or disjoint i64 %308, %307
  br label %412
310:
  %311 = load i64, ptr %64, align 8
  %312 = add nsw i64 %297, 4
  %313 = mul nsw i64 %312, %95
  %314 = add nsw i64 %311, %313
  store i64 %314, ptr %64, align 8
  br i1 %81, label %315, label %330
315:
  %316 = phi i64 [ %328, %327 ], [ 0, %310 ]
  %317 = shl i64 %316, 3
  %318 = add i64 %317, %33
  %319 = inttoptr i64 %318 to ptr
  %320 = load i64, ptr %319, align 8
  %321 = add nsw i64 %320, 1
  %322 = add i64 %317, %78
  %323 = inttoptr i64 %322 to ptr
  %324 = load i64, ptr %323, align 8
  %325 = icmp slt i64 %321, %324
  br i1 %325, label %326, label %327
326:
  store i64 %321, ptr %319, align 8
  br label %330
327:
  store i64 0, ptr %319, align 8
  %328 = add nuw nsw i64 %316, 1
  %329 = icmp eq i64 %328, %8
  br i1 %329, label %412, label %315
330:
  %331 = phi i64 [ %316, %326 ], [ 0, %310 ]
  %332 = icmp eq i64 %331, %8
  br i1 %332, label %412, label %254
333:
  %334 = phi i64 [ %335, %333 ], [ 0, %239 ]
  %335 = add nuw nsw i64 %334, 1
  %336 = shl i64 %334, 3
  %337 = add i64 %336, %33
  %338 = inttoptr i64 %337 to ptr
  store i64 0, ptr %338, align 8
  %339 = add i64 %336, %78
  %340 = inttoptr i64 %339 to ptr
  store i64 1, ptr %340, align 8
  %341 = icmp eq i64 %335, %8
  br i1 %341, label %243, label %333
342:
  %343 = phi i64 [ %344, %246 ], [ 0, %243 ]
  %344 = add nuw nsw i64 %343, 1
  %345 = mul nuw nsw i64 %343, 72
  %346 = add nsw i64 %345, %73
  %347 = add i64 %346, 8
  %348 = inttoptr i64 %347 to ptr
  %349 = load i64, ptr %348, align 8
  %350 = sub i64 0, %349
  %351 = shl i64 %343, 3
  %352 = add i64 %351, %79
  %353 = inttoptr i64 %352 to ptr
  store i64 %350, ptr %353, align 8
  %354 = add i64 %346, 16
  %355 = inttoptr i64 %354 to ptr
  %356 = load i64, ptr %355, align 8
  %357 = icmp slt i64 %356, 1
  br i1 %357, label %246, label %358
358:
  %359 = add i64 %346, 24
  br label %360
360:
  %361 = phi i64 [ 0, %358 ], [ %362, %360 ]
  %362 = add nuw nsw i64 %361, 1
  %363 = shl i64 %361, 3
  %364 = add i64 %359, %363
  %365 = inttoptr i64 %364 to ptr
  %366 = load i64, ptr %365, align 8
  %367 = load i64, ptr %245, align 8
  %368 = shl i64 %366, 3
  %369 = add i64 %368, %71
  %370 = inttoptr i64 %369 to ptr
  %371 = load i64, ptr %370, align 8
  %372 = shl i64 %371, 3
  %373 = add i64 %372, %367
  %374 = inttoptr i64 %373 to ptr
  %375 = load i64, ptr %374, align 8
  %376 = add i64 %368, %78
  %377 = inttoptr i64 %376 to ptr
  store i64 %375, ptr %377, align 8
  %378 = icmp eq i64 %362, %356
  br i1 %378, label %246, label %360
379:
  %380 = phi i64 [ %381, %255 ], [ 0, %254 ]
  %381 = add nuw nsw i64 %380, 1
  %382 = mul nuw nsw i64 %380, 72
  %383 = add nsw i64 %382, %73
  %384 = add i64 %383, 16
  %385 = inttoptr i64 %384 to ptr
  %386 = load i64, ptr %385, align 8
  %387 = icmp slt i64 %386, 1
  br i1 %387, label %255, label %388
388:
  %389 = add i64 %383, 24
  %390 = load i64, ptr %245, align 8
  br label %274
391:
  %392 = add nuw i64 %300, 1
  br i1 %114, label %304, label %393
393:
  %394 = shl i64 %300, 3
  br label %395
395:
  %396 = phi i64 [ -1, %393 ], [ %410, %395 ]
  %397 = phi i64 [ 0, %393 ], [ %398, %395 ]
  %398 = add nuw nsw i64 %397, 1
  %399 = shl i64 %397, 3
  %400 = add i64 %399, %80
  %401 = inttoptr i64 %400 to ptr
  %402 = load i64, ptr %401, align 8
  %403 = add i64 %402, %394
  %404 = inttoptr i64 %403 to ptr
  %405 = load i64, ptr %404, align 8
  %406 = add i64 %399, %79
  %407 = inttoptr i64 %406 to ptr
  %408 = load i64, ptr %407, align 8
  %409 = xor i64 %408, %405
  %410 = and i64 %409, %396
  %411 = icmp eq i64 %95, %398
  br i1 %411, label %302, label %395
412:
  %413 = phi i64 [ %309, %304 ], [ -1, %327 ], [ -1, %330 ]
  %414 = icmp sgt i64 %413, -1
  br i1 %414, label %119, label %116
415:
  br i1 %114, label %416, label %740
416:
  %417 = load i64, ptr %85, align 8
  %418 = icmp slt i64 %417, 0
  %419 = select i1 %418, i64 %28, i64 0
  %420 = add i64 %419, %417
  %421 = mul i64 %420, %29
  %422 = getelementptr i64, ptr %27, i64 %421
  %423 = getelementptr i64, ptr %422, i64 %95
  store i64 -1, ptr %423, align 8
  %424 = load i64, ptr %85, align 8
  %425 = add nsw i64 %424, 1
  store i64 %425, ptr %85, align 8
  %426 = icmp eq i64 %425, %28
  br i1 %426, label %853, label %454
427:
  %428 = load i64, ptr %0, align 8
  %429 = add nsw i64 %428, 1
  store i64 %429, ptr %0, align 8
  %430 = ashr i64 %106, 6
  %431 = getelementptr i64, ptr %18, i64 %430
  %432 = icmp slt i64 %430, 0
  %433 = select i1 %432, i64 %20, i64 0
  %434 = getelementptr i64, ptr %431, i64 %433
  %435 = and i64 %106, 63
  br label %768
436:
  %437 = phi i64 [ %125, %121 ], [ %430, %768 ]
  %438 = phi i64 [ %124, %121 ], [ %435, %768 ]
  %439 = add nuw nsw i64 %95, 1
  %440 = icmp eq i64 %438, 0
  %441 = icmp slt i64 %437, 0
  %442 = select i1 %441, i64 %23, i64 0
  %443 = getelementptr i64, ptr %21, i64 %437
  %444 = getelementptr i64, ptr %443, i64 %442
  %445 = shl nuw i64 1, %438
  br label %785
446:
  %447 = getelementptr i64, ptr %444, i64 %790
  %448 = load i64, ptr %447, align 8
  %449 = or i64 %448, %445
  br label %450
450:
  %451 = phi i64 [ %449, %446 ], [ 1, %785 ]
  %452 = getelementptr i64, ptr %444, i64 %790
  store i64 %451, ptr %452, align 8
  %453 = icmp sgt i64 %786, 1
  br i1 %453, label %785, label %454
454:
  %455 = phi i1 [ %104, %94 ], [ true, %416 ], [ false, %450 ]
  %456 = load i64, ptr %0, align 8
  %457 = add nsw i64 %456, 63
  %458 = ashr i64 %457, 6
  br i1 %96, label %459, label %615
459:
  %460 = shl i64 %95, 3
  %461 = add i64 %460, %61
  %462 = inttoptr i64 %461 to ptr
  %463 = load i64, ptr %462, align 8
  %464 = sub nsw i64 %38, %463
  br i1 %455, label %679, label %465
465:
  %466 = icmp eq i64 %95, %36
  %467 = icmp eq i64 %38, %463
  %468 = select i1 %466, i1 true, i1 %467
  br i1 %468, label %679, label %469
469:
  br i1 %86, label %473, label %470
470:
  %471 = mul nuw nsw i64 %95, %17
  %472 = mul nsw i64 %464, %17
  br label %791
473:
  %474 = icmp eq i64 %95, %87
  %475 = icmp eq i64 %464, 1
  %476 = select i1 %474, i1 true, i1 %475
  %477 = icmp slt i64 %458, 1
  br i1 %476, label %478, label %526
478:
  br i1 %477, label %615, label %498
479:
  %480 = phi i64 [ %494, %492 ], [ %504, %506 ]
  %481 = tail call i64 @llvm.cttz.i64(i64 %480, i1 true)
  %482 = or disjoint i64 %481, %507
  %483 = mul nuw nsw i64 %482, %40
  %484 = add nsw i64 %483, %69
  br label %508
485:
  %486 = load i64, ptr %64, align 8
  %487 = add nsw i64 %486, %89
  br label %613
488:
  %489 = icmp eq i64 %524, 0
  %490 = load i64, ptr %64, align 8
  %491 = add nsw i64 %490, %89
  store i64 %491, ptr %64, align 8
  br i1 %489, label %615, label %492
492:
  %493 = add nsw i64 %480, -1
  %494 = and i64 %493, %480
  %495 = icmp eq i64 %494, 0
  br i1 %495, label %496, label %479
496:
  %497 = icmp eq i64 %500, %458
  br i1 %497, label %615, label %498
498:
  %499 = phi i64 [ %500, %496 ], [ 0, %478 ]
  %500 = add nuw nsw i64 %499, 1
  %501 = shl i64 %499, 3
  %502 = add i64 %501, %99
  %503 = inttoptr i64 %502 to ptr
  %504 = load i64, ptr %503, align 8
  %505 = icmp eq i64 %504, 0
  br i1 %505, label %496, label %506
506:
  %507 = shl nsw i64 %499, 6
  br i1 %53, label %479, label %485
508:
  %509 = phi i64 [ %524, %508 ], [ 0, %479 ]
  %510 = phi i64 [ %511, %508 ], [ 0, %479 ]
  %511 = add nuw nsw i64 %510, 1
  %512 = shl i64 %510, 3
  %513 = add i64 %512, %101
  %514 = inttoptr i64 %513 to ptr
  %515 = load i64, ptr %514, align 8
  %516 = add i64 %484, %512
  %517 = inttoptr i64 %516 to ptr
  %518 = load i64, ptr %517, align 8
  %519 = add i64 %512, %34
  %520 = inttoptr i64 %519 to ptr
  %521 = load i64, ptr %520, align 8
  %522 = xor i64 %521, %518
  %523 = and i64 %522, %515
  store i64 %523, ptr %514, align 8
  %524 = or i64 %523, %509
  %525 = icmp eq i64 %17, %511
  br i1 %525, label %488, label %508
526:
  br i1 %477, label %554, label %557
527:
  %528 = phi i64 [ %542, %539 ], [ %560, %572 ]
  %529 = phi i64 [ %543, %539 ], [ %559, %572 ]
  %530 = phi i64 [ %538, %539 ], [ %558, %572 ]
  %531 = phi i64 [ %537, %539 ], [ %566, %572 ]
  %532 = tail call i64 @llvm.cttz.i64(i64 %531, i1 true)
  %533 = or disjoint i64 %532, %573
  %534 = mul nsw i64 %533, %40
  %535 = add nsw i64 %534, %69
  %536 = add nsw i64 %531, -1
  %537 = and i64 %536, %531
  %538 = add nsw i64 %530, 1
  br i1 %53, label %574, label %539
539:
  %540 = phi i64 [ 0, %527 ], [ %591, %574 ]
  %541 = icmp slt i64 %540, %529
  %542 = select i1 %541, i64 %535, i64 %528
  %543 = tail call i64 @llvm.smin.i64(i64 %540, i64 %529)
  %544 = icmp ne i64 %537, 0
  %545 = icmp slt i64 %530, 127
  %546 = select i1 %544, i1 %545, i1 false
  %547 = icmp sgt i64 %543, 1
  %548 = select i1 %546, i1 %547, i1 false
  br i1 %548, label %527, label %549
549:
  %550 = phi i64 [ %560, %557 ], [ %542, %539 ]
  %551 = phi i64 [ %559, %557 ], [ %543, %539 ]
  %552 = phi i64 [ %558, %557 ], [ %538, %539 ]
  %553 = icmp eq i64 %562, %458
  br i1 %553, label %554, label %557
554:
  %555 = phi i64 [ 0, %526 ], [ %550, %549 ]
  %556 = phi i64 [ 0, %526 ], [ %552, %549 ]
  br i1 %53, label %593, label %609
557:
  %558 = phi i64 [ %552, %549 ], [ 0, %526 ]
  %559 = phi i64 [ %551, %549 ], [ 1073741824, %526 ]
  %560 = phi i64 [ %550, %549 ], [ 0, %526 ]
  %561 = phi i64 [ %562, %549 ], [ 0, %526 ]
  %562 = add nuw nsw i64 %561, 1
  %563 = shl i64 %561, 3
  %564 = add i64 %563, %99
  %565 = inttoptr i64 %564 to ptr
  %566 = load i64, ptr %565, align 8
  %567 = icmp ne i64 %566, 0
  %568 = icmp slt i64 %558, 128
  %569 = select i1 %567, i1 %568, i1 false
  %570 = icmp sgt i64 %559, 1
  %571 = select i1 %569, i1 %570, i1 false
  br i1 %571, label %572, label %549
572:
  %573 = shl nsw i64 %561, 6
  br label %527
574:
  %575 = phi i64 [ %591, %574 ], [ 0, %527 ]
  %576 = phi i64 [ %577, %574 ], [ 0, %527 ]
  %577 = add nuw nsw i64 %576, 1
  %578 = shl i64 %576, 3
  %579 = add i64 %578, %535
  %580 = inttoptr i64 %579 to ptr
  %581 = load i64, ptr %580, align 8
  %582 = add i64 %578, %34
  %583 = inttoptr i64 %582 to ptr
  %584 = load i64, ptr %583, align 8
  %585 = xor i64 %584, %581
  %586 = add i64 %578, %101
  %587 = inttoptr i64 %586 to ptr
  %588 = load i64, ptr %587, align 8
  %589 = and i64 %585, %588
  %590 = tail call i64 @llvm.ctpop.i64(i64 %589)
  %591 = add nuw nsw i64 %590, %575
  %592 = icmp eq i64 %17, %577
  br i1 %592, label %539, label %574
593:
  %594 = phi i64 [ %595, %593 ], [ 0, %554 ]
  %595 = add nuw nsw i64 %594, 1
  %596 = shl i64 %594, 3
  %597 = add i64 %596, %101
  %598 = inttoptr i64 %597 to ptr
  %599 = load i64, ptr %598, align 8
  %600 = add i64 %596, %555
  %601 = inttoptr i64 %600 to ptr
  %602 = load i64, ptr %601, align 8
  %603 = add i64 %596, %34
  %604 = inttoptr i64 %603 to ptr
  %605 = load i64, ptr %604, align 8
  %606 = xor i64 %605, %602
  %607 = and i64 %606, %599
  store i64 %607, ptr %598, align 8
  %608 = icmp eq i64 %17, %595
  br i1 %608, label %609, label %593
609:
  %610 = load i64, ptr %64, align 8
  %611 = mul i64 %88, %556
  %612 = add nsw i64 %610, %611
  br label %613
613:
  %614 = phi i64 [ %487, %485 ], [ %612, %609 ]
  store i64 %614, ptr %64, align 8
  br label %615
615:
  br label %616
616:
  %617 = phi i64 [ %620, %619 ], [ 0, %615 ]
  %618 = icmp eq i64 %617, %54
  br i1 %618, label %679, label %619
619:
  %620 = add nuw i64 %617, 1
  %621 = shl i64 %617, 3
  %622 = add i64 %621, %101
  %623 = inttoptr i64 %622 to ptr
  %624 = load i64, ptr %623, align 8
  %625 = icmp eq i64 %624, 0
  br i1 %625, label %616, label %809
626:
  %627 = mul nsw i64 %95, %17
  %628 = and i64 %617, 288230376151711743
  %629 = add nsw i64 %628, %627
  %630 = shl i64 %629, 3
  %631 = add i64 %630, %39
  %632 = inttoptr i64 %631 to ptr
  %633 = load i64, ptr %632, align 8
  %634 = shl nuw i64 1, %813
  %635 = xor i64 %634, -1
  %636 = and i64 %633, %635
  store i64 %636, ptr %632, align 8
  br i1 %86, label %640, label %637
637:
  %638 = add nuw nsw i64 %95, 1
  %639 = mul nuw nsw i64 %638, %17
  br label %821
640:
  %641 = shl nuw nsw i64 %628, 3
  %642 = add i64 %641, %34
  %643 = inttoptr i64 %642 to ptr
  %644 = load i64, ptr %643, align 8
  %645 = lshr i64 %644, %813
  %646 = and i64 %645, 1
  %647 = mul nsw i64 %92, %814
  %648 = add nsw i64 %647, %91
  %649 = icmp slt i64 %458, 1
  br i1 %649, label %654, label %650
650:
  %651 = add nsw i64 %646, -1
  br label %834
652:
  %653 = icmp eq i64 %851, 0
  br label %654
654:
  %655 = phi i1 [ true, %640 ], [ %653, %652 ]
  %656 = shl i64 %95, 3
  %657 = add i64 %656, %74
  %658 = inttoptr i64 %657 to ptr
  store i64 %814, ptr %658, align 8
  %659 = add i64 %656, %61
  %660 = inttoptr i64 %659 to ptr
  %661 = load i64, ptr %660, align 8
  %662 = xor i64 %646, 1
  %663 = mul nuw nsw i64 %662, %11
  %664 = getelementptr i64, ptr %9, i64 %663
  %665 = getelementptr i64, ptr %664, i64 %814
  %666 = load i64, ptr %665, align 8
  %667 = add nsw i64 %666, %661
  %668 = add i64 %93, %656
  %669 = inttoptr i64 %668 to ptr
  store i64 %667, ptr %669, align 8
  %670 = add nuw nsw i64 %95, 1
  br label %671
671:
  %672 = phi i64 [ %670, %654 ], [ %680, %679 ]
  %673 = phi i1 [ true, %654 ], [ false, %679 ]
  %674 = phi i1 [ %655, %654 ], [ %455, %679 ]
  br label %94
675:
  %676 = load i64, ptr %90, align 8
  %677 = load i64, ptr %64, align 8
  %678 = sub nsw i64 %676, %677
  br label %108
679:
  %680 = add nsw i64 %95, -1
  %681 = icmp sgt i64 %95, 0
  br i1 %681, label %671, label %675
682:
  %683 = phi i64 [ %684, %682 ], [ 0, %32 ]
  %684 = add nuw nsw i64 %683, 1
  %685 = shl i64 %683, 3
  %686 = add i64 %685, %44
  %687 = inttoptr i64 %686 to ptr
  store i64 0, ptr %687, align 8
  %688 = icmp eq i64 %46, %684
  br i1 %688, label %48, label %682
689:
  %690 = phi i64 [ %691, %50 ], [ 0, %48 ]
  %691 = add nuw nsw i64 %690, 1
  %692 = lshr i64 %690, 3
  %693 = and i64 %692, 1152921504606846968
  %694 = and i64 %690, 63
  %695 = add i64 %693, %34
  %696 = inttoptr i64 %695 to ptr
  %697 = load i64, ptr %696, align 8
  %698 = lshr i64 %697, %694
  %699 = and i64 %698, 1
  %700 = xor i64 %699, 1
  %701 = mul nuw nsw i64 %700, %11
  %702 = getelementptr i64, ptr %9, i64 %701
  %703 = getelementptr i64, ptr %702, i64 %690
  %704 = load i64, ptr %703, align 8
  %705 = sub i64 %45, %704
  %706 = icmp slt i64 %705, 1
  br i1 %706, label %50, label %707
707:
  %708 = add i64 %693, %44
  %709 = shl nuw i64 1, %694
  br label %710
710:
  %711 = phi i64 [ %705, %707 ], [ %713, %710 ]
  %712 = phi i64 [ %704, %707 ], [ %714, %710 ]
  %713 = add nsw i64 %711, -1
  %714 = add i64 %712, 1
  %715 = mul nsw i64 %712, %40
  %716 = add i64 %708, %715
  %717 = inttoptr i64 %716 to ptr
  %718 = load i64, ptr %717, align 8
  %719 = or i64 %718, %709
  store i64 %719, ptr %717, align 8
  %720 = icmp samesign ugt i64 %711, 1
  br i1 %720, label %710, label %50
721:
  %722 = phi i64 [ %723, %721 ], [ 0, %52 ]
  %723 = add nuw nsw i64 %722, 1
  %724 = shl i64 %722, 3
  %725 = add i64 %724, %39
  %726 = inttoptr i64 %725 to ptr
  store i64 -1, ptr %726, align 8
  %727 = icmp eq i64 %17, %723
  br i1 %727, label %55, label %721
728:
  %729 = phi i64 [ %730, %728 ], [ 0, %55 ]
  %730 = add nuw nsw i64 %729, 1
  %731 = load i64, ptr %0, align 8
  %732 = shl nsw i64 %729, 6
  %733 = sub nsw i64 %731, %732
  %734 = icmp sgt i64 %733, 63
  %735 = shl nsw i64 -1, %733
  %736 = xor i64 %735, -1
  %737 = select i1 %734, i64 -1, i64 %736
  %738 = getelementptr i64, ptr %21, i64 %729
  store i64 %737, ptr %738, align 8
  %739 = icmp eq i64 %58, %730
  br i1 %739, label %60, label %728
740:
  %741 = phi i64 [ %743, %740 ], [ %95, %415 ]
  %742 = phi i64 [ %744, %740 ], [ 0, %415 ]
  %743 = add nsw i64 %741, -1
  %744 = add nuw nsw i64 %742, 1
  %745 = shl i64 %742, 3
  %746 = add i64 %745, %74
  %747 = inttoptr i64 %746 to ptr
  %748 = load i64, ptr %747, align 8
  %749 = and i64 %748, 63
  %750 = ashr i64 %748, 3
  %751 = and i64 %750, -8
  %752 = add i64 %751, %34
  %753 = inttoptr i64 %752 to ptr
  %754 = load i64, ptr %753, align 8
  %755 = lshr i64 %754, %749
  %756 = and i64 %755, 1
  %757 = shl nsw i64 %748, 1
  %758 = or disjoint i64 %757, 1
  %759 = sub nuw nsw i64 %758, %756
  %760 = load i64, ptr %85, align 8
  %761 = icmp slt i64 %760, 0
  %762 = select i1 %761, i64 %28, i64 0
  %763 = add i64 %762, %760
  %764 = mul i64 %763, %29
  %765 = getelementptr i64, ptr %27, i64 %764
  %766 = getelementptr i64, ptr %765, i64 %742
  store i64 %759, ptr %766, align 8
  %767 = icmp sgt i64 %741, 1
  br i1 %767, label %740, label %416
768:
  %769 = phi i64 [ 0, %427 ], [ %770, %768 ]
  %770 = add nuw nsw i64 %769, 1
  %771 = and i64 %769, 63
  %772 = lshr i64 %769, 3
  %773 = and i64 %772, 1152921504606846968
  %774 = add i64 %773, %113
  %775 = inttoptr i64 %774 to ptr
  %776 = load i64, ptr %775, align 8
  %777 = lshr i64 %776, %771
  %778 = and i64 %777, 1
  %779 = mul i64 %769, %20
  %780 = getelementptr i64, ptr %434, i64 %779
  %781 = load i64, ptr %780, align 8
  %782 = shl nuw i64 %778, %435
  %783 = or i64 %782, %781
  store i64 %783, ptr %780, align 8
  %784 = icmp eq i64 %5, %770
  br i1 %784, label %436, label %768
785:
  %786 = phi i64 [ %439, %436 ], [ %788, %450 ]
  %787 = phi i64 [ 0, %436 ], [ %789, %450 ]
  %788 = add nsw i64 %786, -1
  %789 = add nuw nsw i64 %787, 1
  %790 = mul i64 %787, %23
  br i1 %440, label %450, label %446
791:
  %792 = phi i64 [ 0, %470 ], [ %793, %791 ]
  %793 = add nuw nsw i64 %792, 1
  %794 = add nsw i64 %792, %471
  %795 = shl i64 %794, 3
  %796 = add i64 %795, %39
  %797 = inttoptr i64 %796 to ptr
  %798 = load i64, ptr %797, align 8
  %799 = add nsw i64 %792, %472
  %800 = shl i64 %799, 3
  %801 = add i64 %800, %44
  %802 = inttoptr i64 %801 to ptr
  %803 = load i64, ptr %802, align 8
  %804 = and i64 %803, %798
  %805 = shl i64 %792, 3
  %806 = add i64 %805, %101
  %807 = inttoptr i64 %806 to ptr
  store i64 %804, ptr %807, align 8
  %808 = icmp eq i64 %17, %793
  br i1 %808, label %473, label %791
809:
  %810 = add nsw i64 %624, -1
  %811 = and i64 %810, %624
  store i64 %811, ptr %623, align 8
  %812 = shl nsw i64 %617, 6
  %813 = tail call i64 @llvm.cttz.i64(i64 %624, i1 true)
  %814 = or disjoint i64 %813, %812
  %815 = load i64, ptr %64, align 8
  %816 = shl nsw i64 %458, 1
  %817 = add nsw i64 %816, 16
  %818 = add i64 %817, %815
  store i64 %818, ptr %64, align 8
  %819 = load i64, ptr %90, align 8
  %820 = icmp sgt i64 %818, %819
  br i1 %820, label %108, label %626
821:
  %822 = phi i64 [ 0, %637 ], [ %823, %821 ]
  %823 = add nuw nsw i64 %822, 1
  %824 = add nsw i64 %822, %639
  %825 = add nsw i64 %822, %627
  %826 = shl i64 %825, 3
  %827 = add i64 %826, %39
  %828 = inttoptr i64 %827 to ptr
  %829 = load i64, ptr %828, align 8
  %830 = shl i64 %824, 3
  %831 = add i64 %830, %39
  %832 = inttoptr i64 %831 to ptr
  store i64 %829, ptr %832, align 8
  %833 = icmp eq i64 %17, %823
  br i1 %833, label %640, label %821
834:
  %835 = phi i64 [ 0, %650 ], [ %851, %834 ]
  %836 = phi i64 [ 0, %650 ], [ %837, %834 ]
  %837 = add nuw nsw i64 %836, 1
  %838 = shl i64 %836, 3
  %839 = add i64 %838, %99
  %840 = inttoptr i64 %839 to ptr
  %841 = load i64, ptr %840, align 8
  %842 = add i64 %648, %838
  %843 = inttoptr i64 %842 to ptr
  %844 = load i64, ptr %843, align 8
  %845 = xor i64 %844, %651
  %846 = and i64 %845, %841
  %847 = add nsw i64 %836, %23
  %848 = shl i64 %847, 3
  %849 = add i64 %848, %99
  %850 = inttoptr i64 %849 to ptr
  store i64 %846, ptr %850, align 8
  %851 = or i64 %846, %835
  %852 = icmp eq i64 %837, %458
  br i1 %852, label %652, label %834
853:
  %854 = phi i64 [ %110, %108 ], [ 2, %416 ], [ 1, %105 ]
  ret i64 %854
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
