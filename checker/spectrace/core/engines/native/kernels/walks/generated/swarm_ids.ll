; made from ddf473d9403750d0b74a7fb39fb0130a70adad66690946e09bacbefa5e13fb29
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define i64 @expand_ids(ptr %0, i64 %1, i64 %2) nounwind {
  %4 = getelementptr i8, ptr %0, i64 192
  %5 = load i64, ptr %4, align 8
  %6 = add i64 %5, 296
  %7 = inttoptr i64 %6 to ptr
  store i64 0, ptr %7, align 8
  %8 = add i64 %5, 272
  %9 = inttoptr i64 %8 to ptr
  store i64 0, ptr %9, align 8
  %10 = getelementptr i8, ptr %0, i64 224
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %5, 216
  %13 = inttoptr i64 %12 to ptr
  store i64 %11, ptr %13, align 8
  %14 = getelementptr i8, ptr %0, i64 200
  %15 = load i64, ptr %14, align 8
  %16 = getelementptr i8, ptr %0, i64 288
  %17 = load i64, ptr %16, align 8
  %18 = getelementptr i8, ptr %0, i64 296
  %19 = load i64, ptr %18, align 8
  %20 = inttoptr i64 %15 to ptr
  %21 = tail call i64 %20(i64 %5, i64 %2, i64 %17, i64 %19)
  store i64 0, ptr %13, align 8
  %22 = add i64 %5, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %24, 64
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %29, label %292
29:
  %30 = add i64 %24, 144
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = icmp eq i64 %32, 0
  br i1 %33, label %34, label %292
34:
  %35 = icmp slt i64 %21, 0
  br i1 %35, label %292, label %36
36:
  %37 = load i64, ptr %18, align 8
  %38 = icmp sgt i64 %21, %37
  br i1 %38, label %39, label %41
39:
  %40 = getelementptr i8, ptr %0, i64 304
  store i64 %21, ptr %40, align 8
  br label %292
41:
  %42 = add i64 %5, 248
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp eq i64 %44, 0
  br i1 %45, label %46, label %292
46:
  %47 = add i64 %5, 232
  %48 = inttoptr i64 %47 to ptr
  %49 = load i64, ptr %48, align 8
  %50 = icmp eq i64 %49, 0
  br i1 %50, label %51, label %55
51:
  %52 = getelementptr i8, ptr %0, i64 48
  %53 = load i64, ptr %52, align 8
  %54 = icmp eq i64 %53, 0
  br i1 %54, label %55, label %292
55:
  %56 = load i64, ptr %4, align 8
  %57 = add i64 %56, 32
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = load i64, ptr %10, align 8
  %61 = getelementptr i8, ptr %0, i64 312
  %62 = load i64, ptr %61, align 8
  %63 = add i64 %59, 336
  %64 = inttoptr i64 %63 to ptr
  %65 = load i64, ptr %64, align 8
  %66 = shl nsw i64 %65, 3
  %67 = add i64 %59, 408
  %68 = inttoptr i64 %67 to ptr
  %69 = load i64, ptr %68, align 8
  %70 = icmp eq i64 %69, 0
  br i1 %70, label %71, label %76
71:
  %72 = add i64 %59, 344
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = icmp eq i64 %74, 0
  br label %76
76:
  %77 = phi i1 [ false, %55 ], [ %75, %71 ]
  %78 = getelementptr i8, ptr %0, i64 40
  %79 = load i64, ptr %78, align 8
  %80 = icmp slt i64 %79, 1
  br i1 %80, label %81, label %256
81:
  %82 = icmp eq i64 %21, 0
  br i1 %82, label %218, label %83
83:
  %84 = getelementptr i8, ptr %0, i64 32
  %85 = add nsw i64 %66, %2
  %86 = inttoptr i64 %85 to ptr
  br label %263
87:
  %88 = load i64, ptr %16, align 8
  %89 = load i64, ptr %84, align 8
  %90 = mul i64 %89, %266
  %91 = add i64 %88, %66
  %92 = add i64 %91, %90
  %93 = load i64, ptr %58, align 8
  %94 = add i64 %93, 320
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = shl i64 %96, 2
  %98 = add i64 %97, -4
  %99 = add i64 %98, %85
  %100 = inttoptr i64 %99 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = add i64 %98, %92
  %103 = inttoptr i64 %102 to ptr
  %104 = load i32, ptr %103, align 4
  %105 = icmp eq i32 %101, %104
  br i1 %105, label %106, label %210
106:
  %107 = ashr i64 %96, 1
  %108 = icmp sgt i64 %107, 3
  br i1 %108, label %109, label %180
109:
  %110 = tail call i64 @llvm.usub.sat.i64(i64 %107, i64 12)
  %111 = icmp samesign ult i64 %107, 13
  br i1 %111, label %145, label %112
112:
  %113 = phi i64 [ %142, %112 ], [ 0, %109 ]
  %114 = phi i64 [ %143, %112 ], [ 0, %109 ]
  %115 = shl nsw i64 %114, 3
  %116 = add nsw i64 %115, %85
  %117 = add nsw i64 %115, %92
  %118 = inttoptr i64 %116 to ptr
  %119 = load <4 x i64>, ptr %118, align 8
  %120 = add i64 %116, 32
  %121 = inttoptr i64 %120 to ptr
  %122 = load <4 x i64>, ptr %121, align 8
  %123 = add i64 %116, 64
  %124 = inttoptr i64 %123 to ptr
  %125 = load <4 x i64>, ptr %124, align 8
  %126 = inttoptr i64 %117 to ptr
  %127 = load <4 x i64>, ptr %126, align 8
  %128 = add i64 %117, 32
  %129 = inttoptr i64 %128 to ptr
  %130 = load <4 x i64>, ptr %129, align 8
  %131 = add i64 %117, 64
  %132 = inttoptr i64 %131 to ptr
  %133 = load <4 x i64>, ptr %132, align 8
  %134 = icmp ne <4 x i64> %119, %127
  %135 = icmp ne <4 x i64> %122, %130
  %136 = or <4 x i1> %134, %135
  %137 = icmp ne <4 x i64> %125, %133
  %138 = or <4 x i1> %136, %137
  %139 = bitcast <4 x i1> %138 to i4
  %140 = icmp ne i4 %139, 0
  %141 = zext i1 %140 to i64
  %142 = or i64 %113, %141
  %143 = add nuw nsw i64 %114, 12
  %144 = icmp slt i64 %143, %110
  br i1 %144, label %112, label %145
145:
  %146 = phi i64 [ 0, %109 ], [ %142, %112 ]
  %147 = shl nsw i64 %110, 3
  %148 = add nsw i64 %147, %85
  %149 = add nsw i64 %147, %92
  %150 = sub nsw i64 %107, %110
  %151 = add nsw i64 %150, -4
  %152 = inttoptr i64 %148 to ptr
  %153 = load <4 x i64>, ptr %152, align 8
  %154 = shl i64 %151, 2
  %155 = and i64 %154, -8
  %156 = add i64 %155, %148
  %157 = inttoptr i64 %156 to ptr
  %158 = load <4 x i64>, ptr %157, align 8
  %159 = shl i64 %151, 3
  %160 = add i64 %159, %148
  %161 = inttoptr i64 %160 to ptr
  %162 = load <4 x i64>, ptr %161, align 8
  %163 = inttoptr i64 %149 to ptr
  %164 = load <4 x i64>, ptr %163, align 8
  %165 = add i64 %155, %149
  %166 = inttoptr i64 %165 to ptr
  %167 = load <4 x i64>, ptr %166, align 8
  %168 = add i64 %159, %149
  %169 = inttoptr i64 %168 to ptr
  %170 = load <4 x i64>, ptr %169, align 8
  %171 = icmp ne <4 x i64> %153, %164
  %172 = icmp ne <4 x i64> %158, %167
  %173 = or <4 x i1> %171, %172
  %174 = icmp ne <4 x i64> %162, %170
  %175 = or <4 x i1> %173, %174
  %176 = bitcast <4 x i1> %175 to i4
  %177 = icmp ne i4 %176, 0
  %178 = zext i1 %177 to i64
  %179 = or i64 %146, %178
  br label %205
180:
  %181 = and i64 %96, 4
  %182 = icmp eq i64 %181, 0
  br i1 %182, label %190, label %183
183:
  %184 = load <2 x i64>, ptr %86, align 8
  %185 = inttoptr i64 %92 to ptr
  %186 = load <2 x i64>, ptr %185, align 8
  %187 = icmp ne <2 x i64> %184, %186
  %188 = bitcast <2 x i1> %187 to i2
  %189 = zext i2 %188 to i64
  br label %190
190:
  %191 = phi i64 [ 16, %183 ], [ 0, %180 ]
  %192 = phi i64 [ %189, %183 ], [ 0, %180 ]
  %193 = and i64 %96, 2
  %194 = icmp eq i64 %193, 0
  br i1 %194, label %205, label %195
195:
  %196 = add i64 %191, %85
  %197 = inttoptr i64 %196 to ptr
  %198 = load i64, ptr %197, align 8
  %199 = add i64 %191, %92
  %200 = inttoptr i64 %199 to ptr
  %201 = load i64, ptr %200, align 8
  %202 = icmp ne i64 %198, %201
  %203 = zext i1 %202 to i64
  %204 = or i64 %192, %203
  br label %205
205:
  %206 = phi i64 [ %179, %145 ], [ %204, %195 ], [ %192, %190 ]
  %207 = freeze i64 %206
  %208 = icmp eq i64 %207, 0
  br i1 %208, label %209, label %210
209:
  store i64 -1, ptr %268, align 8
  br label %252
210:
  store i64 %270, ptr %268, align 8
  %211 = icmp sgt i64 %269, 0
  br i1 %211, label %212, label %252
212:
  %213 = shl i64 %270, 3
  %214 = add i64 %213, %62
  %215 = inttoptr i64 %214 to ptr
  %216 = load i64, ptr %215, align 8
  %217 = add nsw i64 %216, 1
  store i64 %217, ptr %215, align 8
  br label %252
218:
  %219 = add i64 %56, 264
  %220 = inttoptr i64 %219 to ptr
  %221 = load i64, ptr %220, align 8
  %222 = add nsw i64 %221, 8
  %223 = load i64, ptr %78, align 8
  %224 = icmp slt i64 %223, 1
  br i1 %224, label %227, label %225
225:
  %226 = getelementptr i8, ptr %0, i64 512
  br label %271
227:
  br i1 %82, label %292, label %228
228:
  %229 = getelementptr i8, ptr %0, i64 320
  br label %282
230:
  %231 = load i64, ptr %281, align 8
  %232 = icmp eq i64 %231, 0
  br i1 %232, label %233, label %237
233:
  %234 = load i64, ptr %226, align 8
  %235 = add i64 %234, %275
  %236 = inttoptr i64 %235 to ptr
  store i64 1, ptr %236, align 8
  br label %237
237:
  store i64 %272, ptr %277, align 8
  %238 = load i64, ptr %281, align 8
  %239 = add nsw i64 %238, %272
  %240 = icmp eq i64 %274, %223
  br i1 %240, label %227, label %271
241:
  %242 = load i64, ptr %229, align 8
  %243 = shl i64 %290, 3
  %244 = add i64 %243, %222
  %245 = inttoptr i64 %244 to ptr
  %246 = load i64, ptr %245, align 8
  %247 = shl i64 %246, 3
  %248 = add i64 %247, %242
  %249 = inttoptr i64 %248 to ptr
  store i64 %284, ptr %249, align 8
  %250 = load i64, ptr %245, align 8
  %251 = add nsw i64 %250, 1
  store i64 %251, ptr %245, align 8
  br label %254
252:
  %253 = icmp eq i64 %265, %21
  br i1 %253, label %218, label %263
254:
  %255 = icmp sgt i64 %283, 1
  br i1 %255, label %282, label %292
256:
  %257 = phi i64 [ %258, %256 ], [ 0, %76 ]
  %258 = add nuw nsw i64 %257, 1
  %259 = shl i64 %257, 3
  %260 = add i64 %259, %62
  %261 = inttoptr i64 %260 to ptr
  store i64 0, ptr %261, align 8
  %262 = icmp eq i64 %79, %258
  br i1 %262, label %81, label %256
263:
  %264 = phi i64 [ 0, %83 ], [ %265, %252 ]
  %265 = add nuw i64 %264, 1
  %266 = shl i64 %264, 3
  %267 = add i64 %266, %60
  %268 = inttoptr i64 %267 to ptr
  %269 = load i64, ptr %268, align 8
  %270 = add nsw i64 %269, -1
  br i1 %77, label %87, label %210
271:
  %272 = phi i64 [ 0, %225 ], [ %239, %237 ]
  %273 = phi i64 [ 0, %225 ], [ %274, %237 ]
  %274 = add nuw nsw i64 %273, 1
  %275 = shl i64 %273, 3
  %276 = add i64 %275, %222
  %277 = inttoptr i64 %276 to ptr
  %278 = load i64, ptr %277, align 8
  %279 = icmp eq i64 %278, 0
  %280 = add i64 %275, %62
  %281 = inttoptr i64 %280 to ptr
  br i1 %279, label %237, label %230
282:
  %283 = phi i64 [ %21, %228 ], [ %285, %254 ]
  %284 = phi i64 [ 0, %228 ], [ %286, %254 ]
  %285 = add nsw i64 %283, -1
  %286 = add nuw nsw i64 %284, 1
  %287 = shl i64 %284, 3
  %288 = add i64 %287, %60
  %289 = inttoptr i64 %288 to ptr
  %290 = load i64, ptr %289, align 8
  %291 = icmp sgt i64 %290, -1
  br i1 %291, label %241, label %254
292:
  %293 = phi i64 [ 8, %51 ], [ 7, %41 ], [ 6, %34 ], [ 2, %39 ], [ 1, %29 ], [ 1, %3 ], [ 0, %227 ], [ 0, %254 ]
  ret i64 %293
}
define i64 @judge_ids(ptr initializes((368, 376)) %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 192
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %6, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = getelementptr i8, ptr %0, i64 368
  store i64 0, ptr %10, align 8
  %11 = add i64 %9, 320
  %12 = inttoptr i64 %11 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = icmp slt i64 %13, 1
  br i1 %14, label %158, label %15
15:
  %16 = add i64 %9, 336
  %17 = inttoptr i64 %16 to ptr
  %18 = getelementptr i8, ptr %0, i64 232
  %19 = getelementptr i8, ptr %0, i64 240
  br label %180
20:
  %21 = load i64, ptr %18, align 8
  %22 = add nuw nsw i64 %191, -7046029254386353131
  %23 = lshr i64 %22, 32
  %24 = xor i64 %23, %22
  %25 = mul i64 %24, -2960836687051489901
  %26 = lshr i64 %25, 32
  %27 = xor i64 %26, %25
  %28 = mul i64 %27, -2960836687051489901
  %29 = lshr i64 %28, 32
  %30 = xor i64 %29, %28
  %31 = shl i64 %30, 4
  %32 = and i64 %31, 524272
  %33 = add nsw i64 %21, %32
  %34 = inttoptr i64 %33 to ptr
  %35 = load i64, ptr %34, align 8
  %36 = icmp eq i64 %35, %191
  br i1 %36, label %37, label %41
37:
  %38 = add i64 %33, 8
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  br label %194
41:
  store i64 %191, ptr %34, align 8
  %42 = load i64, ptr %5, align 8
  %43 = load i64, ptr %19, align 8
  %44 = inttoptr i64 %43 to ptr
  store i64 %191, ptr %44, align 8
  %45 = add i64 %43, 8
  %46 = inttoptr i64 %45 to ptr
  store i64 0, ptr %46, align 8
  %47 = add i64 %42, 32
  %48 = inttoptr i64 %47 to ptr
  br label %49
49:
  %50 = phi i64 [ 1, %41 ], [ %124, %122 ]
  %51 = phi i64 [ 0, %41 ], [ %125, %122 ]
  %52 = add nsw i64 %50, -1
  %53 = shl i64 %52, 4
  %54 = add i64 %53, %43
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add i64 %53, %45
  %58 = inttoptr i64 %57 to ptr
  %59 = load i64, ptr %58, align 8
  %60 = and i64 %56, 3
  %61 = icmp eq i64 %60, 0
  br i1 %61, label %73, label %62
62:
  %63 = add i64 %59, -7046029254386353131
  %64 = add i64 %63, %56
  %65 = lshr i64 %64, 32
  %66 = xor i64 %65, %64
  %67 = mul i64 %66, -2960836687051489901
  %68 = lshr i64 %67, 32
  %69 = xor i64 %68, %67
  %70 = mul i64 %69, -2960836687051489901
  %71 = lshr i64 %70, 32
  %72 = xor i64 %71, %70
  br label %122
73:
  %74 = and i64 %56, 4
  %75 = add nuw nsw i64 %74, -7046029254386353131
  %76 = add i64 %75, %59
  %77 = lshr i64 %76, 32
  %78 = xor i64 %77, %76
  %79 = mul i64 %78, -2960836687051489901
  %80 = lshr i64 %79, 32
  %81 = xor i64 %80, %79
  %82 = mul i64 %81, -2960836687051489901
  %83 = lshr i64 %82, 32
  %84 = xor i64 %83, %82
  %85 = icmp eq i64 %74, 0
  %86 = load i64, ptr %48, align 8
  %87 = shl nsw i64 %56, 1
  br i1 %85, label %109, label %88
88:
  %89 = add nsw i64 %86, %87
  %90 = inttoptr i64 %89 to ptr
  %91 = load i32, ptr %90, align 4
  %92 = and i32 %91, 1
  %93 = icmp eq i32 %92, 0
  br i1 %93, label %94, label %109
94:
  %95 = add i64 %89, 4
  %96 = inttoptr i64 %95 to ptr
  %97 = load i32, ptr %96, align 4
  %98 = zext i32 %97 to i64
  store i64 %98, ptr %55, align 8
  %99 = add i64 %59, -7046029254386353130
  %100 = lshr i64 %99, 32
  %101 = xor i64 %100, %99
  %102 = mul i64 %101, -2960836687051489901
  %103 = lshr i64 %102, 32
  %104 = xor i64 %103, %102
  %105 = mul i64 %104, -2960836687051489901
  %106 = lshr i64 %105, 32
  %107 = xor i64 %106, %105
  store i64 %107, ptr %58, align 8
  %108 = load i64, ptr %48, align 8
  br label %109
109:
  %110 = phi i64 [ %108, %94 ], [ %86, %88 ], [ %86, %73 ]
  %111 = phi i64 [ %50, %94 ], [ %52, %88 ], [ %52, %73 ]
  %112 = add nsw i64 %110, %87
  %113 = inttoptr i64 %112 to ptr
  %114 = load i32, ptr %113, align 4
  %115 = lshr i32 %114, 1
  %116 = zext nneg i32 %115 to i64
  %117 = sub nsw i64 4096, %111
  %118 = tail call i64 @llvm.smin.i64(i64 %117, i64 %116)
  %119 = icmp slt i64 %118, 1
  br i1 %119, label %122, label %120
120:
  %121 = add i64 %87, 8
  br label %127
122:
  %123 = phi i64 [ %72, %62 ], [ %84, %109 ], [ %84, %127 ]
  %124 = phi i64 [ %52, %62 ], [ %111, %109 ], [ %153, %127 ]
  %125 = add nsw i64 %123, %51
  %126 = icmp eq i64 %124, 0
  br i1 %126, label %155, label %49
127:
  %128 = phi i64 [ %111, %120 ], [ %153, %127 ]
  %129 = phi i64 [ 0, %120 ], [ %130, %127 ]
  %130 = add nuw nsw i64 %129, 1
  %131 = shl i64 %128, 4
  %132 = load i64, ptr %48, align 8
  %133 = shl i64 %129, 2
  %134 = add i64 %121, %133
  %135 = add i64 %134, %132
  %136 = inttoptr i64 %135 to ptr
  %137 = load i32, ptr %136, align 4
  %138 = zext i32 %137 to i64
  %139 = add i64 %131, %43
  %140 = inttoptr i64 %139 to ptr
  store i64 %138, ptr %140, align 8
  %141 = sub nsw i64 %59, %129
  %142 = add i64 %141, -7046029254386353131
  %143 = lshr i64 %142, 32
  %144 = xor i64 %143, %142
  %145 = mul i64 %144, -2960836687051489901
  %146 = lshr i64 %145, 32
  %147 = xor i64 %146, %145
  %148 = mul i64 %147, -2960836687051489901
  %149 = lshr i64 %148, 32
  %150 = xor i64 %149, %148
  %151 = add i64 %131, %45
  %152 = inttoptr i64 %151 to ptr
  store i64 %150, ptr %152, align 8
  %153 = add nsw i64 %128, 1
  %154 = icmp eq i64 %130, %118
  br i1 %154, label %122, label %127
155:
  %156 = add i64 %33, 8
  %157 = inttoptr i64 %156 to ptr
  store i64 %125, ptr %157, align 8
  br label %194
158:
  %159 = add i64 %6, 296
  %160 = inttoptr i64 %159 to ptr
  store i64 0, ptr %160, align 8
  %161 = getelementptr i8, ptr %0, i64 208
  %162 = load i64, ptr %161, align 8
  %163 = getelementptr i8, ptr %0, i64 216
  %164 = load i64, ptr %163, align 8
  %165 = inttoptr i64 %162 to ptr
  %166 = tail call i64 %165(i64 %2, i64 0, i64 1, i64 %164)
  %167 = load i64, ptr %8, align 8
  %168 = add i64 %167, 64
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = icmp eq i64 %170, 0
  br i1 %171, label %172, label %207
172:
  %173 = add i64 %167, 144
  %174 = inttoptr i64 %173 to ptr
  %175 = load i64, ptr %174, align 8
  %176 = icmp eq i64 %175, 0
  br i1 %176, label %177, label %207
177:
  %178 = icmp eq i64 %166, 0
  %179 = select i1 %178, i64 0, i64 5
  br label %207
180:
  %181 = phi i64 [ 0, %15 ], [ %205, %194 ]
  %182 = phi i64 [ 0, %15 ], [ %183, %194 ]
  %183 = add nuw nsw i64 %182, 1
  %184 = shl i64 %182, 2
  %185 = load i64, ptr %17, align 8
  %186 = shl nsw i64 %185, 3
  %187 = add i64 %184, %2
  %188 = add i64 %187, %186
  %189 = inttoptr i64 %188 to ptr
  %190 = load i32, ptr %189, align 4
  %191 = zext i32 %190 to i64
  %192 = and i64 %191, 3
  %193 = icmp eq i64 %192, 0
  br i1 %193, label %20, label %194
194:
  %195 = phi i64 [ %191, %180 ], [ %40, %37 ], [ %125, %155 ]
  %196 = add i64 %181, -7046029254386353131
  %197 = add i64 %196, %195
  %198 = lshr i64 %197, 32
  %199 = xor i64 %198, %197
  %200 = mul i64 %199, -2960836687051489901
  %201 = lshr i64 %200, 32
  %202 = xor i64 %201, %200
  %203 = mul i64 %202, -2960836687051489901
  %204 = lshr i64 %203, 32
  %205 = xor i64 %204, %203
  store i64 %205, ptr %10, align 8
  %206 = icmp eq i64 %183, %13
  br i1 %206, label %158, label %180
207:
  %208 = phi i64 [ 1, %172 ], [ %179, %177 ], [ 1, %158 ]
  ret i64 %208
}
declare i64 @llvm.cttz.i64(i64, i1 immarg)
define internal fastcc void @describe_value_0(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, i64 %3, i64 %4, i64 %5) nounwind {
  %7 = getelementptr i8, ptr %1, i64 192
  %8 = and i64 %5, 3
  %9 = icmp eq i64 %8, 0
  br i1 %9, label %12, label %10
10:
  %11 = icmp eq i64 %2, 4096
  br i1 %11, label %58, label %60
12:
  %13 = load i64, ptr %7, align 8
  %14 = and i64 %5, 4
  %15 = icmp eq i64 %14, 0
  %16 = add i64 %13, 32
  %17 = inttoptr i64 %16 to ptr
  br i1 %15, label %18, label %20
18:
  %19 = shl nuw nsw i64 %5, 1
  br label %28
20:
  %21 = load i64, ptr %17, align 8
  %22 = shl nuw nsw i64 %5, 1
  %23 = add nsw i64 %21, %22
  %24 = inttoptr i64 %23 to ptr
  %25 = load i32, ptr %24, align 4
  %26 = and i32 %25, 1
  %27 = icmp eq i32 %26, 0
  br label %28
28:
  %29 = phi i64 [ %19, %18 ], [ %22, %20 ]
  %30 = phi i1 [ false, %18 ], [ %27, %20 ]
  %31 = load i64, ptr %17, align 8
  %32 = add nsw i64 %31, %29
  %33 = inttoptr i64 %32 to ptr
  %34 = load i32, ptr %33, align 4
  %35 = lshr i32 %34, 1
  %36 = icmp eq i32 %35, 0
  br i1 %36, label %58, label %37
37:
  %38 = zext nneg i32 %35 to i64
  %39 = add nuw nsw i64 %29, 8
  %40 = getelementptr i8, ptr %1, i64 232
  %41 = getelementptr i8, ptr %1, i64 240
  %42 = add i64 %4, -7046029254386353131
  %43 = or disjoint i64 %29, 4
  %44 = getelementptr i8, ptr %1, i64 336
  br label %81
45:
  %46 = phi i64 [ %411, %400 ], [ %244, %234 ]
  %47 = icmp eq i64 %82, 4096
  br i1 %47, label %412, label %48
48:
  %49 = load i64, ptr %44, align 8
  %50 = shl i64 %82, 4
  %51 = add i64 %49, %50
  %52 = inttoptr i64 %51 to ptr
  store i64 %3, ptr %52, align 8
  %53 = load i64, ptr %44, align 8
  %54 = or disjoint i64 %50, 8
  %55 = add i64 %54, %53
  %56 = inttoptr i64 %55 to ptr
  store i64 %46, ptr %56, align 8
  %57 = add nsw i64 %82, 1
  br label %412
58:
  %59 = phi i64 [ 4096, %10 ], [ %80, %60 ], [ %2, %28 ], [ %413, %412 ]
  store i64 %59, ptr %0, align 8
  ret void
60:
  %61 = add i64 %4, -7046029254386353131
  %62 = add i64 %61, %5
  %63 = lshr i64 %62, 32
  %64 = xor i64 %63, %62
  %65 = mul i64 %64, -2960836687051489901
  %66 = lshr i64 %65, 32
  %67 = xor i64 %66, %65
  %68 = mul i64 %67, -2960836687051489901
  %69 = lshr i64 %68, 32
  %70 = xor i64 %69, %68
  %71 = getelementptr i8, ptr %1, i64 336
  %72 = load i64, ptr %71, align 8
  %73 = shl i64 %2, 4
  %74 = add i64 %72, %73
  %75 = inttoptr i64 %74 to ptr
  store i64 %3, ptr %75, align 8
  %76 = load i64, ptr %71, align 8
  %77 = or disjoint i64 %73, 8
  %78 = add i64 %77, %76
  %79 = inttoptr i64 %78 to ptr
  store i64 %70, ptr %79, align 8
  %80 = add nsw i64 %2, 1
  br label %58
81:
  %82 = phi i64 [ %2, %37 ], [ %413, %412 ]
  %83 = phi i64 [ 0, %37 ], [ %84, %412 ]
  %84 = add nuw nsw i64 %83, 1
  %85 = shl i64 %83, 2
  %86 = load i64, ptr %17, align 8
  %87 = add nuw nsw i64 %39, %85
  %88 = add i64 %87, %86
  %89 = inttoptr i64 %88 to ptr
  %90 = load i32, ptr %89, align 4
  %91 = zext i32 %90 to i64
  %92 = and i64 %91, 3
  %93 = icmp eq i64 %92, 0
  br i1 %93, label %94, label %234
94:
  %95 = load i64, ptr %40, align 8
  %96 = add nuw nsw i64 %91, -7046029254386353131
  %97 = lshr i64 %96, 32
  %98 = xor i64 %97, %96
  %99 = mul i64 %98, -2960836687051489901
  %100 = lshr i64 %99, 32
  %101 = xor i64 %100, %99
  %102 = mul i64 %101, -2960836687051489901
  %103 = lshr i64 %102, 32
  %104 = xor i64 %103, %102
  %105 = shl i64 %104, 4
  %106 = and i64 %105, 524272
  %107 = add nsw i64 %95, %106
  %108 = inttoptr i64 %107 to ptr
  %109 = load i64, ptr %108, align 8
  %110 = icmp eq i64 %109, %91
  br i1 %110, label %111, label %114
111:
  %112 = add i64 %107, 8
  %113 = inttoptr i64 %112 to ptr
  br label %228
114:
  store i64 %91, ptr %108, align 8
  %115 = load i64, ptr %7, align 8
  %116 = load i64, ptr %41, align 8
  %117 = inttoptr i64 %116 to ptr
  store i64 %91, ptr %117, align 8
  %118 = add i64 %116, 8
  %119 = inttoptr i64 %118 to ptr
  store i64 0, ptr %119, align 8
  %120 = add i64 %115, 32
  %121 = inttoptr i64 %120 to ptr
  br label %122
122:
  %123 = phi i64 [ 0, %114 ], [ %198, %195 ]
  %124 = phi i64 [ 1, %114 ], [ %196, %195 ]
  %125 = add nsw i64 %124, -1
  %126 = shl i64 %125, 4
  %127 = add i64 %126, %116
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = add i64 %118, %126
  %131 = inttoptr i64 %130 to ptr
  %132 = load i64, ptr %131, align 8
  %133 = and i64 %129, 3
  %134 = icmp eq i64 %133, 0
  br i1 %134, label %146, label %135
135:
  %136 = add i64 %132, -7046029254386353131
  %137 = add i64 %136, %129
  %138 = lshr i64 %137, 32
  %139 = xor i64 %138, %137
  %140 = mul i64 %139, -2960836687051489901
  %141 = lshr i64 %140, 32
  %142 = xor i64 %141, %140
  %143 = mul i64 %142, -2960836687051489901
  %144 = lshr i64 %143, 32
  %145 = xor i64 %144, %143
  br label %195
146:
  %147 = and i64 %129, 4
  %148 = add nuw nsw i64 %147, -7046029254386353131
  %149 = add i64 %148, %132
  %150 = lshr i64 %149, 32
  %151 = xor i64 %150, %149
  %152 = mul i64 %151, -2960836687051489901
  %153 = lshr i64 %152, 32
  %154 = xor i64 %153, %152
  %155 = mul i64 %154, -2960836687051489901
  %156 = lshr i64 %155, 32
  %157 = xor i64 %156, %155
  %158 = icmp eq i64 %147, 0
  %159 = load i64, ptr %121, align 8
  %160 = shl nsw i64 %129, 1
  br i1 %158, label %182, label %161
161:
  %162 = add nsw i64 %159, %160
  %163 = inttoptr i64 %162 to ptr
  %164 = load i32, ptr %163, align 4
  %165 = and i32 %164, 1
  %166 = icmp eq i32 %165, 0
  br i1 %166, label %167, label %182
167:
  %168 = add i64 %162, 4
  %169 = inttoptr i64 %168 to ptr
  %170 = load i32, ptr %169, align 4
  %171 = zext i32 %170 to i64
  store i64 %171, ptr %128, align 8
  %172 = add i64 %132, -7046029254386353130
  %173 = lshr i64 %172, 32
  %174 = xor i64 %173, %172
  %175 = mul i64 %174, -2960836687051489901
  %176 = lshr i64 %175, 32
  %177 = xor i64 %176, %175
  %178 = mul i64 %177, -2960836687051489901
  %179 = lshr i64 %178, 32
  %180 = xor i64 %179, %178
  store i64 %180, ptr %131, align 8
  %181 = load i64, ptr %121, align 8
  br label %182
182:
  %183 = phi i64 [ %181, %167 ], [ %159, %161 ], [ %159, %146 ]
  %184 = phi i64 [ %124, %167 ], [ %125, %161 ], [ %125, %146 ]
  %185 = add nsw i64 %183, %160
  %186 = inttoptr i64 %185 to ptr
  %187 = load i32, ptr %186, align 4
  %188 = lshr i32 %187, 1
  %189 = zext nneg i32 %188 to i64
  %190 = sub nsw i64 4096, %184
  %191 = tail call i64 @llvm.smin.i64(i64 %190, i64 %189)
  %192 = icmp slt i64 %191, 1
  br i1 %192, label %195, label %193
193:
  %194 = add i64 %160, 8
  br label %200
195:
  %196 = phi i64 [ %125, %135 ], [ %184, %182 ], [ %226, %200 ]
  %197 = phi i64 [ %145, %135 ], [ %157, %182 ], [ %157, %200 ]
  %198 = add nsw i64 %197, %123
  %199 = icmp eq i64 %196, 0
  br i1 %199, label %231, label %122
200:
  %201 = phi i64 [ %184, %193 ], [ %226, %200 ]
  %202 = phi i64 [ 0, %193 ], [ %203, %200 ]
  %203 = add nuw nsw i64 %202, 1
  %204 = shl i64 %201, 4
  %205 = load i64, ptr %121, align 8
  %206 = shl i64 %202, 2
  %207 = add i64 %194, %206
  %208 = add i64 %207, %205
  %209 = inttoptr i64 %208 to ptr
  %210 = load i32, ptr %209, align 4
  %211 = zext i32 %210 to i64
  %212 = add i64 %204, %116
  %213 = inttoptr i64 %212 to ptr
  store i64 %211, ptr %213, align 8
  %214 = sub nsw i64 %132, %202
  %215 = add i64 %214, -7046029254386353131
  %216 = lshr i64 %215, 32
  %217 = xor i64 %216, %215
  %218 = mul i64 %217, -2960836687051489901
  %219 = lshr i64 %218, 32
  %220 = xor i64 %219, %218
  %221 = mul i64 %220, -2960836687051489901
  %222 = lshr i64 %221, 32
  %223 = xor i64 %222, %221
  %224 = add i64 %118, %204
  %225 = inttoptr i64 %224 to ptr
  store i64 %223, ptr %225, align 8
  %226 = add nsw i64 %201, 1
  %227 = icmp eq i64 %203, %191
  br i1 %227, label %195, label %200
228:
  %229 = phi ptr [ %113, %111 ], [ %233, %231 ]
  %230 = load i64, ptr %229, align 8
  br label %234
231:
  %232 = add i64 %107, 8
  %233 = inttoptr i64 %232 to ptr
  store i64 %198, ptr %233, align 8
  br label %228
234:
  %235 = phi i64 [ %230, %228 ], [ %91, %81 ]
  %236 = add i64 %42, %235
  %237 = lshr i64 %236, 32
  %238 = xor i64 %237, %236
  %239 = mul i64 %238, -2960836687051489901
  %240 = lshr i64 %239, 32
  %241 = xor i64 %240, %239
  %242 = mul i64 %241, -2960836687051489901
  %243 = lshr i64 %242, 32
  %244 = xor i64 %243, %242
  br i1 %30, label %245, label %45
245:
  %246 = load i64, ptr %17, align 8
  %247 = add i64 %43, %246
  %248 = inttoptr i64 %247 to ptr
  %249 = load i32, ptr %248, align 4
  %250 = zext i32 %249 to i64
  %251 = shl nuw nsw i64 %250, 1
  %252 = add nuw nsw i64 %85, 8
  %253 = add i64 %252, %246
  %254 = add i64 %253, %251
  %255 = inttoptr i64 %254 to ptr
  %256 = load i32, ptr %255, align 4
  %257 = zext i32 %256 to i64
  %258 = and i64 %257, 3
  %259 = icmp eq i64 %258, 0
  br i1 %259, label %260, label %400
260:
  %261 = load i64, ptr %40, align 8
  %262 = add nuw nsw i64 %257, -7046029254386353131
  %263 = lshr i64 %262, 32
  %264 = xor i64 %263, %262
  %265 = mul i64 %264, -2960836687051489901
  %266 = lshr i64 %265, 32
  %267 = xor i64 %266, %265
  %268 = mul i64 %267, -2960836687051489901
  %269 = lshr i64 %268, 32
  %270 = xor i64 %269, %268
  %271 = shl i64 %270, 4
  %272 = and i64 %271, 524272
  %273 = add nsw i64 %261, %272
  %274 = inttoptr i64 %273 to ptr
  %275 = load i64, ptr %274, align 8
  %276 = icmp eq i64 %275, %257
  br i1 %276, label %277, label %280
277:
  %278 = add i64 %273, 8
  %279 = inttoptr i64 %278 to ptr
  br label %394
280:
  store i64 %257, ptr %274, align 8
  %281 = load i64, ptr %7, align 8
  %282 = load i64, ptr %41, align 8
  %283 = inttoptr i64 %282 to ptr
  store i64 %257, ptr %283, align 8
  %284 = add i64 %282, 8
  %285 = inttoptr i64 %284 to ptr
  store i64 0, ptr %285, align 8
  %286 = add i64 %281, 32
  %287 = inttoptr i64 %286 to ptr
  br label %288
288:
  %289 = phi i64 [ 1, %280 ], [ %363, %361 ]
  %290 = phi i64 [ 0, %280 ], [ %364, %361 ]
  %291 = add nsw i64 %289, -1
  %292 = shl i64 %291, 4
  %293 = add i64 %292, %282
  %294 = inttoptr i64 %293 to ptr
  %295 = load i64, ptr %294, align 8
  %296 = add i64 %284, %292
  %297 = inttoptr i64 %296 to ptr
  %298 = load i64, ptr %297, align 8
  %299 = and i64 %295, 3
  %300 = icmp eq i64 %299, 0
  br i1 %300, label %312, label %301
301:
  %302 = add i64 %298, -7046029254386353131
  %303 = add i64 %302, %295
  %304 = lshr i64 %303, 32
  %305 = xor i64 %304, %303
  %306 = mul i64 %305, -2960836687051489901
  %307 = lshr i64 %306, 32
  %308 = xor i64 %307, %306
  %309 = mul i64 %308, -2960836687051489901
  %310 = lshr i64 %309, 32
  %311 = xor i64 %310, %309
  br label %361
312:
  %313 = and i64 %295, 4
  %314 = add nuw nsw i64 %313, -7046029254386353131
  %315 = add i64 %314, %298
  %316 = lshr i64 %315, 32
  %317 = xor i64 %316, %315
  %318 = mul i64 %317, -2960836687051489901
  %319 = lshr i64 %318, 32
  %320 = xor i64 %319, %318
  %321 = mul i64 %320, -2960836687051489901
  %322 = lshr i64 %321, 32
  %323 = xor i64 %322, %321
  %324 = icmp eq i64 %313, 0
  %325 = load i64, ptr %287, align 8
  %326 = shl nsw i64 %295, 1
  br i1 %324, label %348, label %327
327:
  %328 = add nsw i64 %325, %326
  %329 = inttoptr i64 %328 to ptr
  %330 = load i32, ptr %329, align 4
  %331 = and i32 %330, 1
  %332 = icmp eq i32 %331, 0
  br i1 %332, label %333, label %348
333:
  %334 = add i64 %328, 4
  %335 = inttoptr i64 %334 to ptr
  %336 = load i32, ptr %335, align 4
  %337 = zext i32 %336 to i64
  store i64 %337, ptr %294, align 8
  %338 = add i64 %298, -7046029254386353130
  %339 = lshr i64 %338, 32
  %340 = xor i64 %339, %338
  %341 = mul i64 %340, -2960836687051489901
  %342 = lshr i64 %341, 32
  %343 = xor i64 %342, %341
  %344 = mul i64 %343, -2960836687051489901
  %345 = lshr i64 %344, 32
  %346 = xor i64 %345, %344
  store i64 %346, ptr %297, align 8
  %347 = load i64, ptr %287, align 8
  br label %348
348:
  %349 = phi i64 [ %347, %333 ], [ %325, %327 ], [ %325, %312 ]
  %350 = phi i64 [ %289, %333 ], [ %291, %327 ], [ %291, %312 ]
  %351 = add nsw i64 %349, %326
  %352 = inttoptr i64 %351 to ptr
  %353 = load i32, ptr %352, align 4
  %354 = lshr i32 %353, 1
  %355 = zext nneg i32 %354 to i64
  %356 = sub nsw i64 4096, %350
  %357 = tail call i64 @llvm.smin.i64(i64 %356, i64 %355)
  %358 = icmp slt i64 %357, 1
  br i1 %358, label %361, label %359
359:
  %360 = add i64 %326, 8
  br label %366
361:
  %362 = phi i64 [ %311, %301 ], [ %323, %348 ], [ %323, %366 ]
  %363 = phi i64 [ %291, %301 ], [ %350, %348 ], [ %392, %366 ]
  %364 = add nsw i64 %362, %290
  %365 = icmp eq i64 %363, 0
  br i1 %365, label %397, label %288
366:
  %367 = phi i64 [ %350, %359 ], [ %392, %366 ]
  %368 = phi i64 [ 0, %359 ], [ %369, %366 ]
  %369 = add nuw nsw i64 %368, 1
  %370 = shl i64 %367, 4
  %371 = load i64, ptr %287, align 8
  %372 = shl i64 %368, 2
  %373 = add i64 %360, %372
  %374 = add i64 %373, %371
  %375 = inttoptr i64 %374 to ptr
  %376 = load i32, ptr %375, align 4
  %377 = zext i32 %376 to i64
  %378 = add i64 %370, %282
  %379 = inttoptr i64 %378 to ptr
  store i64 %377, ptr %379, align 8
  %380 = sub nsw i64 %298, %368
  %381 = add i64 %380, -7046029254386353131
  %382 = lshr i64 %381, 32
  %383 = xor i64 %382, %381
  %384 = mul i64 %383, -2960836687051489901
  %385 = lshr i64 %384, 32
  %386 = xor i64 %385, %384
  %387 = mul i64 %386, -2960836687051489901
  %388 = lshr i64 %387, 32
  %389 = xor i64 %388, %387
  %390 = add i64 %284, %370
  %391 = inttoptr i64 %390 to ptr
  store i64 %389, ptr %391, align 8
  %392 = add nsw i64 %367, 1
  %393 = icmp eq i64 %369, %357
  br i1 %393, label %361, label %366
394:
  %395 = phi ptr [ %279, %277 ], [ %399, %397 ]
  %396 = load i64, ptr %395, align 8
  br label %400
397:
  %398 = add i64 %273, 8
  %399 = inttoptr i64 %398 to ptr
  store i64 %364, ptr %399, align 8
  br label %394
400:
  %401 = phi i64 [ %396, %394 ], [ %257, %245 ]
  %402 = add i64 %244, -7046029254386353131
  %403 = add i64 %402, %401
  %404 = lshr i64 %403, 32
  %405 = xor i64 %404, %403
  %406 = mul i64 %405, -2960836687051489901
  %407 = lshr i64 %406, 32
  %408 = xor i64 %407, %406
  %409 = mul i64 %408, -2960836687051489901
  %410 = lshr i64 %409, 32
  %411 = xor i64 %410, %409
  br label %45
412:
  %413 = phi i64 [ %57, %48 ], [ 4096, %45 ]
  %414 = icmp eq i64 %84, %38
  br i1 %414, label %58, label %81
}
define i64 @describe_ids(ptr readonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = getelementptr i8, ptr %0, i64 192
  %8 = load i64, ptr %7, align 8
  %9 = add i64 %8, 32
  %10 = inttoptr i64 %9 to ptr
  %11 = load i64, ptr %10, align 8
  %12 = add i64 %11, 336
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = shl nsw i64 %14, 3
  %16 = add nsw i64 %15, %2
  %17 = icmp eq i64 %3, 0
  br i1 %17, label %190, label %18
18:
  %19 = getelementptr i8, ptr %0, i64 96
  %20 = getelementptr i8, ptr %0, i64 88
  %21 = getelementptr i8, ptr %0, i64 80
  br label %25
22:
  %23 = phi i64 [ %26, %25 ], [ %59, %58 ]
  %24 = icmp eq i64 %30, 0
  br i1 %24, label %190, label %25
25:
  %26 = phi i64 [ 0, %18 ], [ %23, %22 ]
  %27 = phi i64 [ %3, %18 ], [ %30, %22 ]
  %28 = tail call i64 @llvm.cttz.i64(i64 %27, i1 true)
  %29 = add nsw i64 %27, -1
  %30 = and i64 %29, %27
  %31 = shl nuw nsw i64 %28, 4
  %32 = load i64, ptr %19, align 8
  %33 = shl nuw nsw i64 %28, 3
  %34 = add i64 %33, %32
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = add i64 %34, 8
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = sub i64 %39, %36
  %41 = icmp slt i64 %40, 1
  br i1 %41, label %22, label %61
42:
  store i64 0, ptr %5, align 8
  call fastcc void @describe_value_0(ptr %5, ptr readonly %0, i64 %62, i64 %31, i64 %78, i64 %124)
  %43 = load i64, ptr %5, align 8
  br label %58
44:
  %45 = shl nuw nsw i64 %124, 1
  %46 = load i64, ptr %10, align 8
  %47 = add nsw i64 %46, %45
  %48 = inttoptr i64 %47 to ptr
  %49 = load i32, ptr %48, align 4
  %50 = lshr i32 %49, 1
  %51 = icmp eq i32 %50, 0
  br i1 %51, label %58, label %52
52:
  %53 = zext nneg i32 %50 to i64
  %54 = add nuw nsw i64 %45, 8
  %55 = shl i64 %123, 3
  %56 = add i64 %55, %69
  %57 = inttoptr i64 %56 to ptr
  br label %130
58:
  %59 = phi i64 [ %43, %42 ], [ %62, %44 ], [ %180, %177 ]
  %60 = icmp sgt i64 %63, 1
  br i1 %60, label %61, label %22
61:
  %62 = phi i64 [ %59, %58 ], [ %26, %25 ]
  %63 = phi i64 [ %65, %58 ], [ %40, %25 ]
  %64 = phi i64 [ %66, %58 ], [ %36, %25 ]
  %65 = add nsw i64 %63, -1
  %66 = add i64 %64, 1
  %67 = load i64, ptr %20, align 8
  %68 = mul nsw i64 %64, 48
  %69 = add nsw i64 %67, %68
  %70 = add i64 %64, -7046029254386353131
  %71 = lshr i64 %70, 32
  %72 = xor i64 %71, %70
  %73 = mul i64 %72, -2960836687051489901
  %74 = lshr i64 %73, 32
  %75 = xor i64 %74, %73
  %76 = mul i64 %75, -2960836687051489901
  %77 = lshr i64 %76, 32
  %78 = xor i64 %77, %76
  %79 = inttoptr i64 %69 to ptr
  %80 = load i64, ptr %79, align 8
  %81 = shl i64 %80, 2
  %82 = add i64 %16, %81
  %83 = inttoptr i64 %82 to ptr
  %84 = load i32, ptr %83, align 4
  %85 = zext i32 %84 to i64
  %86 = add i64 %69, 8
  %87 = inttoptr i64 %86 to ptr
  %88 = load i64, ptr %87, align 8
  %89 = icmp sgt i64 %88, -1
  br i1 %89, label %90, label %122
90:
  %91 = phi i64 [ %118, %112 ], [ %88, %61 ]
  %92 = phi i64 [ %113, %112 ], [ %85, %61 ]
  %93 = phi i64 [ %114, %112 ], [ 1, %61 ]
  %94 = and i64 %92, 7
  %95 = icmp eq i64 %94, 4
  br i1 %95, label %96, label %112
96:
  %97 = load i64, ptr %10, align 8
  %98 = shl nuw nsw i64 %92, 1
  %99 = add nsw i64 %97, %98
  %100 = inttoptr i64 %99 to ptr
  %101 = load i32, ptr %100, align 4
  %102 = lshr i32 %101, 1
  %103 = zext nneg i32 %102 to i64
  %104 = icmp samesign ult i64 %91, %103
  br i1 %104, label %105, label %112
105:
  %106 = shl nuw nsw i64 %91, 2
  %107 = add nuw nsw i64 %106, 8
  %108 = add i64 %107, %99
  %109 = inttoptr i64 %108 to ptr
  %110 = load i32, ptr %109, align 4
  %111 = zext i32 %110 to i64
  br label %112
112:
  %113 = phi i64 [ %111, %105 ], [ %92, %96 ], [ %92, %90 ]
  %114 = add nuw nsw i64 %93, 1
  %115 = shl i64 %114, 3
  %116 = add i64 %115, %69
  %117 = inttoptr i64 %116 to ptr
  %118 = load i64, ptr %117, align 8
  %119 = icmp sgt i64 %118, -1
  br i1 %119, label %90, label %120
120:
  %121 = add nuw nsw i64 %93, 2
  br label %122
122:
  %123 = phi i64 [ 2, %61 ], [ %121, %120 ]
  %124 = phi i64 [ %85, %61 ], [ %113, %120 ]
  %125 = phi i64 [ %88, %61 ], [ %118, %120 ]
  %126 = icmp ne i64 %125, -2
  %127 = and i64 %124, 7
  %128 = icmp eq i64 %127, 4
  %129 = select i1 %126, i1 %128, i1 false
  br i1 %129, label %44, label %42
130:
  %131 = phi i64 [ %62, %52 ], [ %180, %177 ]
  %132 = phi i64 [ 0, %52 ], [ %133, %177 ]
  %133 = add nuw nsw i64 %132, 1
  %134 = load i64, ptr %10, align 8
  %135 = shl i64 %132, 2
  %136 = add nuw nsw i64 %54, %135
  %137 = add i64 %136, %134
  %138 = inttoptr i64 %137 to ptr
  %139 = load i32, ptr %138, align 4
  %140 = zext i32 %139 to i64
  %141 = load i64, ptr %57, align 8
  %142 = icmp sgt i64 %141, -1
  br i1 %142, label %143, label %172
143:
  %144 = phi i64 [ %170, %164 ], [ %141, %130 ]
  %145 = phi i64 [ %166, %164 ], [ %123, %130 ]
  %146 = phi i64 [ %165, %164 ], [ %140, %130 ]
  %147 = and i64 %146, 7
  %148 = icmp eq i64 %147, 4
  br i1 %148, label %149, label %164
149:
  %150 = shl nuw nsw i64 %146, 1
  %151 = add nsw i64 %150, %134
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = lshr i32 %153, 1
  %155 = zext nneg i32 %154 to i64
  %156 = icmp samesign ult i64 %144, %155
  br i1 %156, label %157, label %164
157:
  %158 = shl nuw nsw i64 %144, 2
  %159 = add nuw nsw i64 %158, 8
  %160 = add i64 %159, %151
  %161 = inttoptr i64 %160 to ptr
  %162 = load i32, ptr %161, align 4
  %163 = zext i32 %162 to i64
  br label %164
164:
  %165 = phi i64 [ %163, %157 ], [ %146, %149 ], [ %146, %143 ]
  %166 = add nuw nsw i64 %145, 1
  %167 = shl i64 %166, 3
  %168 = add i64 %167, %69
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = icmp sgt i64 %170, -1
  br i1 %171, label %143, label %172
172:
  %173 = phi i64 [ %140, %130 ], [ %165, %164 ]
  %174 = load i64, ptr %21, align 8
  %175 = add nsw i64 %174, -1
  %176 = icmp eq i64 %175, 0
  br i1 %176, label %177, label %182
177:
  %178 = phi i64 [ 1, %172 ], [ %189, %182 ]
  %179 = or i64 %178, %31
  store i64 0, ptr %6, align 8
  call fastcc void @describe_value_0(ptr %6, ptr nonnull readonly %0, i64 %131, i64 %179, i64 %78, i64 %173)
  %180 = load i64, ptr %6, align 8
  %181 = icmp eq i64 %133, %53
  br i1 %181, label %58, label %130
182:
  %183 = srem i64 %132, %175
  %184 = icmp slt i64 %174, 1
  %185 = icmp ne i64 %183, 0
  %186 = and i1 %184, %185
  %187 = select i1 %186, i64 %175, i64 0
  %188 = add nuw i64 %183, 1
  %189 = add i64 %188, %187
  br label %177
190:
  %191 = phi i64 [ 0, %4 ], [ %23, %22 ]
  ret i64 %191
}
define i64 @compare_ids(ptr initializes((328, 336)) %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = getelementptr i8, ptr %0, i64 192
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %6, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %9, 336
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = getelementptr i8, ptr %0, i64 328
  store i64 0, ptr %13, align 8
  %14 = getelementptr i8, ptr %0, i64 72
  %15 = load i64, ptr %14, align 8
  %16 = icmp slt i64 %15, 1
  br i1 %16, label %282, label %17
17:
  %18 = shl nsw i64 %12, 3
  %19 = getelementptr i8, ptr %0, i64 96
  %20 = load i64, ptr %19, align 8
  %21 = add i64 %20, 8
  %22 = getelementptr i8, ptr %0, i64 88
  %23 = add nsw i64 %18, %2
  %24 = add nsw i64 %18, %3
  %25 = getelementptr i8, ptr %0, i64 80
  br label %30
26:
  %27 = phi i64 [ %31, %30 ], [ %280, %274 ]
  %28 = phi i64 [ %32, %30 ], [ %276, %274 ]
  %29 = icmp eq i64 %34, %15
  br i1 %29, label %282, label %30
30:
  %31 = phi i64 [ 0, %17 ], [ %27, %26 ]
  %32 = phi i64 [ 0, %17 ], [ %28, %26 ]
  %33 = phi i64 [ 0, %17 ], [ %34, %26 ]
  %34 = add nuw nsw i64 %33, 1
  %35 = shl i64 %33, 3
  %36 = add i64 %35, %20
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = add i64 %21, %35
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = sub i64 %41, %38
  %43 = icmp slt i64 %42, 1
  br i1 %43, label %26, label %44
44:
  %45 = load i64, ptr %22, align 8
  br label %255
46:
  %47 = zext i32 %269 to i64
  %48 = add i64 %263, 8
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = icmp sgt i64 %50, -1
  br i1 %51, label %54, label %52
52:
  %53 = zext i32 %272 to i64
  br label %149
54:
  %55 = phi i64 [ %82, %76 ], [ %50, %46 ]
  %56 = phi i64 [ %77, %76 ], [ %47, %46 ]
  %57 = phi i64 [ %78, %76 ], [ 1, %46 ]
  %58 = and i64 %56, 7
  %59 = icmp eq i64 %58, 4
  br i1 %59, label %60, label %76
60:
  %61 = load i64, ptr %8, align 8
  %62 = shl nuw nsw i64 %56, 1
  %63 = add nsw i64 %61, %62
  %64 = inttoptr i64 %63 to ptr
  %65 = load i32, ptr %64, align 4
  %66 = lshr i32 %65, 1
  %67 = zext nneg i32 %66 to i64
  %68 = icmp samesign ult i64 %55, %67
  br i1 %68, label %69, label %76
69:
  %70 = shl nuw nsw i64 %55, 2
  %71 = add nuw nsw i64 %70, 8
  %72 = add i64 %71, %63
  %73 = inttoptr i64 %72 to ptr
  %74 = load i32, ptr %73, align 4
  %75 = zext i32 %74 to i64
  br label %76
76:
  %77 = phi i64 [ %75, %69 ], [ %56, %60 ], [ %56, %54 ]
  %78 = add nuw nsw i64 %57, 1
  %79 = shl i64 %78, 3
  %80 = add i64 %79, %263
  %81 = inttoptr i64 %80 to ptr
  %82 = load i64, ptr %81, align 8
  %83 = icmp sgt i64 %82, -1
  br i1 %83, label %54, label %84
84:
  %85 = zext i32 %272 to i64
  br label %117
86:
  %87 = load i64, ptr %8, align 8
  %88 = shl nuw nsw i64 %151, 1
  %89 = add nsw i64 %87, %88
  %90 = inttoptr i64 %89 to ptr
  %91 = load i32, ptr %90, align 4
  %92 = lshr i32 %91, 1
  %93 = shl nuw nsw i64 %153, 1
  %94 = add nsw i64 %87, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i32, ptr %95, align 4
  %97 = lshr i32 %96, 1
  %98 = icmp eq i32 %92, %97
  br i1 %98, label %102, label %99
99:
  %100 = icmp ne i64 %151, %153
  %101 = zext i1 %100 to i64
  br label %274
102:
  %103 = icmp eq i32 %92, 0
  br i1 %103, label %274, label %104
104:
  %105 = zext nneg i32 %92 to i64
  %106 = add nsw i64 %89, 8
  %107 = shl i64 %152, 3
  %108 = add i64 %107, %263
  %109 = inttoptr i64 %108 to ptr
  %110 = load i64, ptr %109, align 8
  %111 = icmp sgt i64 %110, -1
  %112 = add nsw i64 %94, 8
  %113 = load i64, ptr %25, align 8
  %114 = add nsw i64 %113, -1
  %115 = icmp eq i64 %114, 0
  %116 = icmp slt i64 %113, 1
  br label %161
117:
  %118 = phi i64 [ %145, %139 ], [ %50, %84 ]
  %119 = phi i64 [ %140, %139 ], [ %85, %84 ]
  %120 = phi i64 [ %141, %139 ], [ 1, %84 ]
  %121 = and i64 %119, 7
  %122 = icmp eq i64 %121, 4
  br i1 %122, label %123, label %139
123:
  %124 = load i64, ptr %8, align 8
  %125 = shl nuw nsw i64 %119, 1
  %126 = add nsw i64 %124, %125
  %127 = inttoptr i64 %126 to ptr
  %128 = load i32, ptr %127, align 4
  %129 = lshr i32 %128, 1
  %130 = zext nneg i32 %129 to i64
  %131 = icmp samesign ult i64 %118, %130
  br i1 %131, label %132, label %139
132:
  %133 = shl nuw nsw i64 %118, 2
  %134 = add nuw nsw i64 %133, 8
  %135 = add i64 %134, %126
  %136 = inttoptr i64 %135 to ptr
  %137 = load i32, ptr %136, align 4
  %138 = zext i32 %137 to i64
  br label %139
139:
  %140 = phi i64 [ %138, %132 ], [ %119, %123 ], [ %119, %117 ]
  %141 = add nuw nsw i64 %120, 1
  %142 = shl i64 %141, 3
  %143 = add i64 %142, %263
  %144 = inttoptr i64 %143 to ptr
  %145 = load i64, ptr %144, align 8
  %146 = icmp sgt i64 %145, -1
  br i1 %146, label %117, label %147
147:
  %148 = add nuw nsw i64 %57, 2
  br label %149
149:
  %150 = phi i64 [ %50, %52 ], [ %82, %147 ]
  %151 = phi i64 [ %47, %52 ], [ %77, %147 ]
  %152 = phi i64 [ 2, %52 ], [ %148, %147 ]
  %153 = phi i64 [ %53, %52 ], [ %140, %147 ]
  %154 = icmp eq i64 %150, -1
  %155 = and i64 %151, 7
  %156 = icmp eq i64 %155, 4
  %157 = select i1 %154, i1 %156, i1 false
  %158 = and i64 %153, 7
  %159 = icmp eq i64 %158, 4
  %160 = select i1 %157, i1 %159, i1 false
  br i1 %160, label %86, label %99
161:
  %162 = phi i64 [ 0, %104 ], [ %246, %243 ]
  %163 = phi i64 [ 0, %104 ], [ %164, %243 ]
  %164 = add nuw nsw i64 %163, 1
  %165 = shl i64 %163, 2
  %166 = add i64 %106, %165
  %167 = inttoptr i64 %166 to ptr
  %168 = load i32, ptr %167, align 4
  %169 = zext i32 %168 to i64
  br i1 %111, label %175, label %170
170:
  %171 = add i64 %165, %112
  %172 = inttoptr i64 %171 to ptr
  %173 = load i32, ptr %172, align 4
  %174 = zext i32 %173 to i64
  br label %238
175:
  %176 = phi i64 [ %202, %196 ], [ %110, %161 ]
  %177 = phi i64 [ %197, %196 ], [ %169, %161 ]
  %178 = phi i64 [ %198, %196 ], [ %152, %161 ]
  %179 = and i64 %177, 7
  %180 = icmp eq i64 %179, 4
  br i1 %180, label %181, label %196
181:
  %182 = shl nuw nsw i64 %177, 1
  %183 = add nsw i64 %182, %87
  %184 = inttoptr i64 %183 to ptr
  %185 = load i32, ptr %184, align 4
  %186 = lshr i32 %185, 1
  %187 = zext nneg i32 %186 to i64
  %188 = icmp samesign ult i64 %176, %187
  br i1 %188, label %189, label %196
189:
  %190 = shl nuw nsw i64 %176, 2
  %191 = add nuw nsw i64 %190, 8
  %192 = add i64 %191, %183
  %193 = inttoptr i64 %192 to ptr
  %194 = load i32, ptr %193, align 4
  %195 = zext i32 %194 to i64
  br label %196
196:
  %197 = phi i64 [ %195, %189 ], [ %177, %181 ], [ %177, %175 ]
  %198 = add nuw nsw i64 %178, 1
  %199 = shl i64 %198, 3
  %200 = add i64 %199, %263
  %201 = inttoptr i64 %200 to ptr
  %202 = load i64, ptr %201, align 8
  %203 = icmp sgt i64 %202, -1
  br i1 %203, label %175, label %204
204:
  %205 = add i64 %165, %112
  %206 = inttoptr i64 %205 to ptr
  %207 = load i32, ptr %206, align 4
  %208 = zext i32 %207 to i64
  br label %209
209:
  %210 = phi i64 [ %236, %230 ], [ %110, %204 ]
  %211 = phi i64 [ %231, %230 ], [ %208, %204 ]
  %212 = phi i64 [ %232, %230 ], [ %152, %204 ]
  %213 = and i64 %211, 7
  %214 = icmp eq i64 %213, 4
  br i1 %214, label %215, label %230
215:
  %216 = shl nuw nsw i64 %211, 1
  %217 = add nsw i64 %216, %87
  %218 = inttoptr i64 %217 to ptr
  %219 = load i32, ptr %218, align 4
  %220 = lshr i32 %219, 1
  %221 = zext nneg i32 %220 to i64
  %222 = icmp samesign ult i64 %210, %221
  br i1 %222, label %223, label %230
223:
  %224 = shl nuw nsw i64 %210, 2
  %225 = add nuw nsw i64 %224, 8
  %226 = add i64 %225, %217
  %227 = inttoptr i64 %226 to ptr
  %228 = load i32, ptr %227, align 4
  %229 = zext i32 %228 to i64
  br label %230
230:
  %231 = phi i64 [ %229, %223 ], [ %211, %215 ], [ %211, %209 ]
  %232 = add nuw nsw i64 %212, 1
  %233 = shl i64 %232, 3
  %234 = add i64 %233, %263
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = icmp sgt i64 %236, -1
  br i1 %237, label %209, label %238
238:
  %239 = phi i64 [ %169, %170 ], [ %197, %230 ]
  %240 = phi i64 [ %174, %170 ], [ %231, %230 ]
  %241 = icmp ne i64 %239, %240
  %242 = zext i1 %241 to i64
  br i1 %115, label %243, label %248
243:
  %244 = phi i64 [ 1, %238 ], [ %254, %248 ]
  %245 = shl nuw i64 %242, %244
  %246 = or i64 %245, %162
  %247 = icmp eq i64 %164, %105
  br i1 %247, label %274, label %161
248:
  %249 = srem i64 %163, %114
  %250 = icmp ne i64 %249, 0
  %251 = and i1 %116, %250
  %252 = select i1 %251, i64 %114, i64 0
  %253 = add nuw i64 %249, 1
  %254 = add i64 %253, %252
  br label %243
255:
  %256 = phi i64 [ %31, %44 ], [ %280, %274 ]
  %257 = phi i64 [ %32, %44 ], [ %276, %274 ]
  %258 = phi i64 [ %42, %44 ], [ %260, %274 ]
  %259 = phi i64 [ %38, %44 ], [ %261, %274 ]
  %260 = add nsw i64 %258, -1
  %261 = add i64 %259, 1
  %262 = mul nsw i64 %259, 48
  %263 = add nsw i64 %262, %45
  %264 = inttoptr i64 %263 to ptr
  %265 = load i64, ptr %264, align 8
  %266 = shl i64 %265, 2
  %267 = add i64 %23, %266
  %268 = inttoptr i64 %267 to ptr
  %269 = load i32, ptr %268, align 4
  %270 = add i64 %24, %266
  %271 = inttoptr i64 %270 to ptr
  %272 = load i32, ptr %271, align 4
  %273 = icmp eq i32 %269, %272
  br i1 %273, label %274, label %46
274:
  %275 = phi i64 [ 0, %255 ], [ %101, %99 ], [ 0, %102 ], [ %246, %243 ]
  %276 = or i64 %275, %257
  %277 = icmp ne i64 %275, 0
  %278 = zext i1 %277 to i64
  %279 = shl nuw i64 %278, %33
  %280 = or i64 %279, %256
  store i64 %280, ptr %13, align 8
  %281 = icmp sgt i64 %258, 1
  br i1 %281, label %255, label %26
282:
  %283 = phi i64 [ 0, %4 ], [ %28, %26 ]
  ret i64 %283
}
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.usub.sat.i64(i64, i64)
